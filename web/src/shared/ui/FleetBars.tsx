import type { FleetCounts, RevisionStatus } from '../api/types';
import { healthSegments, syncSegments } from '../lib/segments';
import { SplitBar } from './SplitBar';

type Props = { counts: FleetCounts; legend?: boolean };

const nameOf = (counts: FleetCounts) => counts.fleet || 'collectors without a fleet';

/** A fleet's agents by health. The legend links to the filtered list. */
export function HealthBar({
  counts,
  queued,
  legend = true,
}: Props & { queued: number | undefined }) {
  return (
    <SplitBar
      label={`Health of ${nameOf(counts)}`}
      segments={healthSegments(counts.healthStates, queued, { fleet: counts.fleet })}
      legend={legend}
    />
  );
}

/** A fleet's agents by whether they run what Git declares. */
export function SyncBar({
  counts,
  revision,
  legend = true,
}: Props & { revision: RevisionStatus | undefined }) {
  return (
    <SplitBar
      label={`Sync of ${nameOf(counts)}`}
      segments={syncSegments(counts.syncStates, [{ ...counts, revision }], { fleet: counts.fleet })}
      legend={legend}
    />
  );
}
