import { Tabs } from '../../shared/ui/Tabs';

export function FleetTabs({ current }: { current: 'list' | 'status' }) {
  return (
    <Tabs
      label="Fleet views"
      current={current}
      tabs={[
        { id: 'list', label: 'List', to: '/fleets' },
        { id: 'status', label: 'Status by commit', to: '/status' },
      ]}
    />
  );
}
