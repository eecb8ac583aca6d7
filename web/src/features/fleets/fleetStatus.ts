import type { FleetCounts, FleetFlow, RevisionStatus } from '../../shared/api/types';
import { firstToFill } from '../../shared/flow/trouble';
import { countText, plural } from '../../shared/lib/numbers';
import { sentence } from '../../shared/lib/sentence';
import { HEALTH_STATES, healthStateStatus, QUEUED, type StatusWord } from '../../shared/lib/status';

type Health = Parameters<typeof healthStateStatus>[0];

/** The worst health that any agent of the fleet has, with its count. */
export function fleetHealth(
  { total, healthStates }: Pick<FleetCounts, 'total' | 'healthStates'>,
  queued = 0,
): StatusWord {
  const worst = HEALTH_STATES.map((state) =>
    healthStates.find(({ value, count }) => value === state && count > 0),
  ).find(Boolean);
  if (!worst) return { tone: 'unknown', word: 'No agents' };
  const left = worst.count - (worst.value === 'dropping_data' ? queued : 0);
  const { tone, word } = left > 0 ? healthStateStatus(worst.value as Health) : QUEUED;
  const agents = `${countText(left > 0 ? left : worst.count)} of ${plural(total, 'agent')}`;
  return { tone, word: `${agents} ${word.toLowerCase()}` };
}

/** Says that data is flowing only while exporters send some and none is lost. */
export function flowStatus(
  {
    agentsReporting,
    agentsDropping,
    agentsQueued = 0,
    totals: { signals },
  }: Pick<FleetFlow, 'agentsReporting' | 'agentsDropping' | 'agentsQueued' | 'totals'>,
  warnings: RevisionStatus['warnings'] = [],
): StatusWord {
  if (agentsReporting === 0) return { tone: 'unknown', word: 'No agent reports its rates' };
  if (agentsDropping > agentsQueued)
    return {
      tone: 'failed',
      word: `${plural(agentsDropping - agentsQueued, 'agent')} dropping data`,
    };
  // The other signals can flow meanwhile.
  const stop = warnings.find(({ code }) => code === 'export_stopped');
  if (stop) return { tone: 'failed', word: sentence(stop.title) };
  if (signals.some((each) => each.refused + each.failed > 0))
    return { tone: 'attention', word: 'Some data is not getting through' };
  if (agentsQueued > 0)
    return { ...QUEUED, word: `${plural(agentsQueued, 'agent')} queueing data` };
  if (signals.some((each) => each.sent > 0)) return { tone: 'ok', word: 'Data is flowing' };
  return signals.some((each) => each.received > 0)
    ? { tone: 'attention', word: 'Receiving, but sending nothing' }
    : { tone: 'unknown', word: 'No traffic' };
}

/** When the first queue is full. It says that nothing is lost, so it needs every stalled agent to queue. */
export function queueNote({
  agentsDropping,
  agentsQueued = 0,
  topAgents,
}: Pick<FleetFlow, 'agentsDropping' | 'agentsQueued'> & {
  topAgents: readonly Pick<FleetFlow['topAgents'][number], 'dropping'>[];
}): string | undefined {
  if (agentsDropping > agentsQueued) return undefined;
  return firstToFill(topAgents.flatMap(({ dropping }) => dropping ?? []))?.message;
}
