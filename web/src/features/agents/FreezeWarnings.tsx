import { useQuery } from '@tanstack/react-query';
import { windowsQuery } from '../../shared/api/queries/rollouts';
import type { AgentSummary, ZoneWindows } from '../../shared/api/types';
import styles from './BulkActions.module.css';

/** One sentence for each of the fleets and each freeze that is in effect at `from`. */
function freezeWarnings(
  { from, items }: { from: string; items: readonly ZoneWindows[] },
  fleets: ReadonlySet<string | undefined>,
): string[] {
  const zones = new Map<string, string[]>();
  for (const row of items) {
    const freeze = row.spans.find((span) => span.from === from)?.freeze;
    for (const fleet of freeze ? row.fleets.filter((each) => fleets.has(each)) : []) {
      const name = `the freeze “${freeze}” of fleet ${fleet}`;
      zones.set(name, [...(zones.get(name) ?? []), row.timezone]);
    }
  }
  return [...zones].map(
    ([name, all]) =>
      `This ignores ${name}, which is in effect for hosts in ${all.join(', ')}. A restart from the fleet's page waits for it.`,
  );
}

/** The freezes that an action outside a rollout would break. */
export function FreezeWarnings({ agents }: { agents: readonly AgentSummary[] }) {
  const calendar = useQuery(windowsQuery(''));
  const warnings = calendar.data
    ? freezeWarnings(calendar.data, new Set(agents.map((agent) => agent.fleetName)))
    : [
        calendar.isError
          ? 'Could not check for freezes. You can still restart.'
          : 'Checking for freezes…',
      ];
  return warnings.map((text) => (
    <p key={text} role="status" className={calendar.isPending ? undefined : styles.failed}>
      {text}
    </p>
  ));
}
