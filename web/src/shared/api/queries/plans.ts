import { queryOptions } from '@tanstack/react-query';
import { get } from '../client';

export type CommitVerb = 'undo' | 'accept' | 'promote';

/** A plan is loaded each time its dialog opens and is not refetched, so an operator confirms what they read. */
function planQuery<T>(key: unknown[], load: (signal: AbortSignal) => Promise<T>) {
  return queryOptions({
    queryKey: ['action-plan', ...key],
    queryFn: ({ signal }) => load(signal),
    gcTime: 0,
    staleTime: Number.POSITIVE_INFINITY,
  });
}

/** Without fleets, the plan covers all that the user may operate. */
export function commitPlanQuery(verb: CommitVerb, sha: string, fleet: string[], expedite: boolean) {
  return planQuery([verb, sha, fleet, expedite], (signal) =>
    get(`/commits/{sha}/${verb}-plan`, {
      path: { sha },
      query: { fleet, ...(expedite && { expedite }) },
      signal,
    }),
  );
}

export function rollbackPlanQuery(id: string) {
  return planQuery(['rollback', id], (signal) =>
    get('/rollouts/{id}/rollback-plan', { path: { id }, signal }),
  );
}

export function revertPlanQuery(name: string, to: string, expedite: boolean) {
  return planQuery(['revert', name, to, expedite], (signal) =>
    get('/fleets/{name}/revert-plan', {
      path: { name },
      query: { ...(to && { to }), ...(expedite && { expedite }) },
      signal,
    }),
  );
}

export function unpinPlanQuery(name: string) {
  return planQuery(['unpin', name], (signal) =>
    get('/fleets/{name}/unpin-plan', { path: { name }, signal }),
  );
}

export function promotionPlanQuery(name: string, revision: string) {
  return planQuery(['promotion', name, revision], (signal) =>
    get('/fleets/{name}/promotion-plan', { path: { name }, query: { revision }, signal }),
  );
}

export function failuresQuery(name: string) {
  return planQuery(['failures', name], (signal) =>
    get('/fleets/{name}/failures', { path: { name }, signal }),
  );
}
