import { keepPreviousData, queryOptions } from '@tanstack/react-query';
import { get } from '../client';

export const tokenKeys = {
  all: ['tokens'] as const,
  refused: ['tokens', 'refused'] as const,
  api: ['tokens', 'api'] as const,
  enrollment: ['tokens', 'enrollment'] as const,
};

/** When a token was used last changes without any event. */
const REFRESH_MILLIS = 60_000;

export const apiTokensQuery = queryOptions({
  queryKey: tokenKeys.api,
  queryFn: ({ signal }) => get('/tokens', { signal }),
  refetchInterval: REFRESH_MILLIS,
});

export const tokenRevocationQuery = (id: string, keepEnrollmentTokens: boolean) =>
  queryOptions({
    queryKey: [...tokenKeys.api, id, keepEnrollmentTokens],
    queryFn: ({ signal }) =>
      get('/tokens/{id}/revocation', { path: { id }, query: { keepEnrollmentTokens }, signal }),
    placeholderData: keepPreviousData,
    gcTime: 0,
  });

export const enrollmentTokensQuery = queryOptions({
  queryKey: tokenKeys.enrollment,
  queryFn: ({ signal }) => get('/enrollment-tokens', { signal }),
  refetchInterval: REFRESH_MILLIS,
});

export const refusedHostsQuery = queryOptions({
  queryKey: tokenKeys.refused,
  queryFn: ({ signal }) => get('/refused-hosts', { signal }),
  refetchInterval: REFRESH_MILLIS,
});
