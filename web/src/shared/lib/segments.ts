import type { FacetCount, FleetCounts, HistoryReason, RevisionStatus } from '../api/types';
import type { Segment } from '../ui/SplitBar';
import { segmentsOf } from './facets';
import { lacksOnlyHosts } from './history';
import { healthStateStatus, QUEUED, type StatusWord, syncStateStatus } from './status';

type Filter = { fleet?: string };

const ROLLOUTS: HistoryReason['code'][] = [
  'rollout',
  'rollout_paused',
  'approval',
  'stopped_rollout',
];

/** Agents by health. The `queued` ones count as dropping data, but have lost nothing. */
export function healthSegments(
  counts: readonly FacetCount[],
  queued = 0,
  filter: Filter = {},
): Segment[] {
  return split(segmentsOf('healthState', counts, filter), healthStateStatus('dropping_data'), [
    { ...QUEUED, count: queued },
  ]);
}

/** Agents by sync. Those that match their fleet are green only if the fleet is well. */
export function syncSegments(
  counts: readonly FacetCount[],
  fleets: readonly (Pick<FleetCounts, 'syncStates'> & { revision: RevisionStatus | undefined })[],
  filter: Filter = {},
): Segment[] {
  const parts = new Map<string, Segment>();
  for (const { syncStates, revision } of fleets) {
    const status = inSyncStatus(revision);
    if (!status) continue;
    const count = syncStates.find(({ value }) => value === 'in_sync')?.count ?? 0;
    parts.set(status.word, {
      ...status,
      count: count + (parts.get(status.word)?.count ?? 0),
      ...(filter.fleet === undefined && { to: '/status' }),
    });
  }
  return split(segmentsOf('syncState', counts, filter), syncStateStatus('in_sync'), [
    ...parts.values(),
  ]);
}

/** What the agents that match their fleet's revision are called, unless that is good news. */
function inSyncStatus(fleet: RevisionStatus | undefined): StatusWord | undefined {
  if (!fleet) return undefined;
  // The hosts that lack the configuration are not among those in sync.
  if (fleet.well || lacksOnlyHosts(fleet.reason)) {
    const doubt = fleet.warnings?.find(
      ({ code }) => code === 'git_unreadable' || code === 'restore_hold',
    );
    return doubt && { tone: 'unknown', word: 'In sync when Git was last read' };
  }
  if (fleet.reason?.code === 'regression') return { tone: 'failed', word: 'With a regression' };
  // These agents have the change that the others are waiting for.
  if (fleet.reason && ROLLOUTS.includes(fleet.reason.code))
    return { tone: 'progressing', word: 'In sync, rollout unfinished' };
  return fleet.upToDate || fleet.commitsBehind === 0 || fleet.reason?.code === 'unavailable'
    ? { tone: 'attention', word: 'Unconfirmed' }
    : { tone: 'waiting', word: 'Without the latest commit' };
}

/** Takes parts out of one segment. The total stays, even if the parts were counted at another time. */
function split(segments: Segment[], from: StatusWord, parts: readonly Segment[]): Segment[] {
  return segments.flatMap((segment) => {
    if (segment.word !== from.word) return segment;
    let rest = segment.count;
    const taken = parts.map((part) => {
      const count = Math.min(part.count, rest);
      rest -= count;
      return { ...(segment.to && { to: segment.to }), ...part, count };
    });
    return [{ ...segment, count: rest }, ...taken].filter(({ count }) => count > 0);
  });
}
