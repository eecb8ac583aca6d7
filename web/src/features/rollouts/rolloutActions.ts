import { useMutation, useQueryClient } from '@tanstack/react-query';
import { post } from '../../shared/api/client';
import { rolloutKeys } from '../../shared/api/queries/rollouts';
import type { Rollout, RolloutAction } from '../../shared/api/types';
import { announceNow } from '../../shared/lib/announce';

export const ACTIONS = [
  'approve',
  'accept-volume-drop',
  'pause',
  'resume',
  'retry-failed',
  'override-freeze',
  'override-backlog',
  'rollback',
  'abort',
] as const satisfies readonly RolloutAction['action'][];
/** An action on the whole rollout; a finding is accepted by its ID. */
export type ActionName = Exclude<RolloutAction['action'], 'accept-finding'>;

/** Of everything that can be done with a rollout. */
export const PERMISSION = 'rollouts:operate';

export const LABELS: Record<RolloutAction['action'], string> = {
  'accept-finding': 'Accept finding…',
  approve: 'Approve',
  'accept-volume-drop': 'Accept volume drop',
  pause: 'Pause',
  resume: 'Resume',
  'retry-failed': 'Retry failed',
  'override-freeze': 'Override freeze',
  'override-backlog': 'Override backlog',
  rollback: 'Roll back…',
  abort: 'Abort',
};

/** A rollback has a plan, and its own dialog. */
export type DirectAction = Exclude<ActionName, 'rollback'>;

const DONE: Record<DirectAction, string> = {
  approve: 'Wave approved',
  'accept-volume-drop': 'Volume drop accepted for this rollout',
  pause: 'Rollout paused; agents in progress are still monitored',
  resume: 'Rollout resumed',
  'retry-failed': 'Retrying failed and skipped agents',
  'override-freeze': 'Freeze overridden for this rollout',
  'override-backlog': 'Restarts no longer wait for queued data or edited exporters in this rollout',
  abort: 'Rollout aborted; agents stay as they are',
};

/** Whoever stops a rollout means it, whatever it has done since the page was drawn. */
const STOPS: readonly ActionName[] = ['pause', 'abort'];

/**
 * Asks the server for an action on the rollout as the person saw it: when it has another status by
 * now, the server refuses and says so, unless the action stops it.
 */
export function useRolloutAction(
  rollout: Pick<Rollout, 'id' | 'status' | 'currentWave'>,
  action: DirectAction,
  onDone?: () => void,
) {
  const client = useQueryClient();
  const refresh = () => client.invalidateQueries({ queryKey: rolloutKeys.all });
  return useMutation({
    mutationFn: (reason: string) => {
      const body = STOPS.includes(action) ? { reason } : { reason, expectedStatus: rollout.status };
      const path = { id: rollout.id };
      return action === 'approve'
        ? post('/rollouts/{id}/actions/approve', { ...body, wave: rollout.currentWave }, { path })
        : post(`/rollouts/{id}/actions/${action}`, body, { path });
    },
    onSuccess: async () => {
      onDone?.();
      announceNow(DONE[action]);
      await refresh();
    },
    onError: refresh,
  });
}

/** Accepts one finding as intended. The server refuses if that finding is no longer open. */
export function useAcceptFinding(id: string, finding: string, onDone: () => void) {
  const client = useQueryClient();
  const refresh = () => client.invalidateQueries({ queryKey: rolloutKeys.all });
  return useMutation({
    mutationFn: (reason: string) =>
      post('/rollouts/{id}/actions/accept-finding', { finding, reason }, { path: { id } }),
    onSuccess: async () => {
      onDone();
      announceNow('Finding accepted for this rollout');
      await refresh();
    },
    onError: refresh,
  });
}
