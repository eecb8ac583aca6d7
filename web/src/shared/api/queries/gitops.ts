import { queryOptions } from '@tanstack/react-query';
import { get } from '../client';

export const gitopsKeys = {
  all: ['gitops'] as const,
  status: ['gitops', 'status'] as const,
  syncs: ['gitops', 'syncs'] as const,
};

export const gitopsStatusQuery = queryOptions({
  queryKey: gitopsKeys.status,
  queryFn: ({ signal }) => get('/gitops/status', { query: { severity: 'info' }, signal }),
});

export function gitopsSyncsQuery(object: string | undefined) {
  return queryOptions({
    queryKey: [...gitopsKeys.syncs, object],
    queryFn: ({ signal }) =>
      get('/gitops/syncs', { query: object ? { object, limit: 10 } : {}, signal }),
  });
}
