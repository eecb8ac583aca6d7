import { Tabs } from './Tabs';

export const DISTRIBUTIONS = [
  { id: 'otelcol-contrib', label: 'Collectors' },
  { id: 'opampsupervisor', label: 'Supervisors' },
] as const;

/** What was published, and what of it this server has for its hosts. */
export function ReleaseTabs({
  current,
}: {
  current: (typeof DISTRIBUTIONS)[number]['id'] | 'artifacts';
}) {
  return (
    <Tabs
      label="Releases"
      current={current}
      tabs={[
        ...DISTRIBUTIONS.map(({ id, label }) => ({
          id,
          label,
          to: `/releases?distribution=${id}`,
        })),
        { id: 'artifacts', label: 'Artifacts', to: '/artifacts' },
      ]}
    />
  );
}
