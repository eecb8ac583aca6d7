import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query';
import { get, post } from '../client';

export const systemKeys = {
  stats: ['stats'] as const,
  info: ['system', 'info'] as const,
};

export const statsQuery = queryOptions({
  queryKey: systemKeys.stats,
  queryFn: ({ signal }) => get('/stats/overview', { signal }),
  // No event tells that a queue has filled up or that a destination is back.
  refetchInterval: ({ state: { data } }) => (data?.flow ? 15_000 : false),
});

export const systemInfoQuery = queryOptions({
  queryKey: systemKeys.info,
  queryFn: ({ signal }) => get('/system/info', { signal }),
  staleTime: 60_000,
});

export const READ_ONLY_PERMISSION = 'system:read_only';

/** Stops every change of agents, or allows changes again. */
export function useReadOnly(onDone?: () => void) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: { enabled: boolean; reason?: string }) =>
      post('/system/actions/read-only', body),
    onSuccess: async () => {
      onDone?.();
      await client.invalidateQueries({ queryKey: systemKeys.stats });
    },
  });
}
