import { useQueries } from '@tanstack/react-query';
import { flowOverviewQuery } from '../../shared/api/queries/flow';
import type { AgentSummary, FlowAgent } from '../../shared/api/types';

/** Keeps the URL well below the 8 kB that proxies allow. */
const BATCH = 50;

/** The rates of the agents that are reporting, by ID; undefined until every batch has loaded. */
export function useAgentRates(
  agents: readonly AgentSummary[],
): ReadonlyMap<string, FlowAgent> | undefined {
  const ids = agents.map(({ id }) => id).sort();
  const batches = useQueries({
    queries: Array.from({ length: Math.ceil(ids.length / BATCH) }, (_, index) =>
      flowOverviewQuery(ids.slice(index * BATCH, (index + 1) * BATCH)),
    ),
  });
  if (!batches.every((batch) => batch.isSuccess)) return undefined;
  return new Map(
    batches.flatMap(({ data }) => data?.agents ?? []).map((each) => [each.agentId, each]),
  );
}
