import { queryOptions } from '@tanstack/react-query';
import { get, post } from '../client';
import { asApiError } from '../problem';
import type { InstallCommandsRequest } from '../types';
import { fleetKeys } from './fleets';

const WHILE_PREPARING_MILLIS = 3_000;
const AFTER_FAILURE_MILLIS = 15_000;

/** The archives with the installer, which say for which platforms there are commands. */
export const installBundlesQuery = queryOptions({
  queryKey: ['install', 'bundles'],
  queryFn: ({ signal }) => get('/install/bundles', { signal }),
});

/** How soon the same request may succeed; nothing when that needs a person. */
export function waitOf(error: unknown): number | false {
  const codes = error ? asApiError(error).issues.map(({ code }) => code) : [];
  if (codes.includes('bundle_preparing')) return WHILE_PREPARING_MILLIS;
  return codes.includes('bundle_failed') ? AFTER_FAILURE_MILLIS : false;
}

/** The commands for a host. The enrollment token is no part of the request. */
export function installCommandsQuery(request: InstallCommandsRequest | undefined) {
  return queryOptions({
    queryKey: ['install', 'commands', request],
    queryFn: () => post('/install/commands', request),
    enabled: request !== undefined,
    retry: false,
    refetchInterval: (query) => waitOf(query.state.error),
  });
}

/** Below the fleets' key, because a commit changes it. */
export function helmCommandQuery(name: string) {
  return queryOptions({
    queryKey: [...fleetKeys.one(name), 'helm-command'],
    queryFn: ({ signal }) => get('/fleets/{name}/helm-command', { path: { name }, signal }),
  });
}
