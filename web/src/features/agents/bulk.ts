import { post, remove } from '../../shared/api/client';
import { asApiError } from '../../shared/api/problem';
import type { AgentSummary } from '../../shared/api/types';

export type BulkAction = {
  verb: string;
  done: string;
  permission: string;
  explanation: string;
  /** Agents with this connection status are left out, because the server would reject them. */
  skips?: AgentSummary['status'];
  /** It interrupts collectors, also while their fleet is frozen. */
  breaksFreezes?: boolean;
  send: (id: string) => Promise<unknown>;
};

export const BULK_ACTIONS: readonly BulkAction[] = [
  {
    verb: 'Restart',
    done: 'Restart requested for',
    permission: 'agents:operate',
    explanation:
      "The collectors restart at once, not in waves, with their current configuration. Data may be lost while they're down.",
    skips: 'offline',
    breaksFreezes: true,
    send: (id) => post('/agents/{id}/actions/restart', undefined, { path: { id } }),
  },
  {
    verb: 'Resync',
    done: 'Resync requested for',
    permission: 'agents:operate',
    explanation: 'The agents send a full report, and a failed configuration is retried.',
    send: (id) => post('/agents/{id}/actions/resync', undefined, { path: { id } }),
  },
  {
    verb: 'Delete',
    done: 'Deleted',
    permission: 'agents:delete',
    explanation:
      "This also deletes their events and can't be undone. A host that reconnects shows up as a new agent.",
    skips: 'online',
    send: (id) => remove('/agents/{id}', { path: { id } }),
  },
];

export type BulkResult = {
  succeeded: AgentSummary[];
  failed: { agent: AgentSummary; reason: string }[];
};

/** Leaves some of the browser's six connections to the page. */
const CONCURRENT_REQUESTS = 3;

/** Sends one request per agent, so that each is authorized and audited. A failure stops no other. */
export async function runBulk(
  action: BulkAction,
  agents: readonly AgentSummary[],
): Promise<BulkResult> {
  const result: BulkResult = { succeeded: [], failed: [] };
  const queue = agents.values();
  const work = async () => {
    for (const agent of queue) {
      try {
        await action.send(agent.id);
        result.succeeded.push(agent);
      } catch (thrown) {
        const error = asApiError(thrown);
        result.failed.push({ agent, reason: error.detail || error.message });
      }
    }
  };
  await Promise.all(Array.from({ length: CONCURRENT_REQUESTS }, work));
  return result;
}
