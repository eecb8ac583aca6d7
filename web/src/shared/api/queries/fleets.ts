import { queryOptions } from '@tanstack/react-query';
import { get } from '../client';
import { systemKeys } from './system';

export const fleetKeys = {
  all: ['fleets'] as const,
  list: ['fleets', 'list'] as const,
  one: (name: string) => ['fleets', 'one', name] as const,

  /** Apart from the others, because the server counts all collectors of the fleet for it. */
  versions: (name: string) => ['fleet-versions', name] as const,
  allVersions: ['fleet-versions'] as const,
};

export const fleetListQuery = queryOptions({
  queryKey: fleetKeys.list,
  queryFn: ({ signal }) => get('/fleets', { signal }),
});

export function fleetQuery(name: string) {
  return queryOptions({
    queryKey: fleetKeys.one(name),
    queryFn: ({ signal }) => get('/fleets/{name}', { path: { name }, signal }),
  });
}

/** The revisions that wait for the fleets before this one. */
export function promotionQuery(name: string) {
  return queryOptions({
    queryKey: [...fleetKeys.all, 'promotion', name],
    queryFn: ({ signal }) => get('/fleets/{name}/promotion', { path: { name }, signal }),
  });
}

/** Every fleet against the latest `limit` revisions. It is large, so it reloads at the pace of the overview. */
export function historyOverviewQuery(limit: number) {
  return queryOptions({
    queryKey: [...systemKeys.stats, 'fleet-history', limit],
    queryFn: ({ signal }) => get('/fleet-history', { query: { limit }, signal }),
  });
}

export function fleetHistoryQuery(name: string) {
  return queryOptions({
    queryKey: [...fleetKeys.all, 'history', name],
    queryFn: ({ signal }) => get('/fleets/{name}/history', { path: { name }, signal }),
  });
}

/** What a restart would leave out and not reload. Asked for each time the dialog opens. */
export function restartPlanQuery(name: string) {
  return queryOptions({
    queryKey: ['fleet-restart-plan', name],
    queryFn: ({ signal }) => get('/fleets/{name}/restart-plan', { path: { name }, signal }),
    gcTime: 0,
  });
}

/** Polled, because a changed file on the server causes no event. */
export function hostSecretsQuery(fleet: string) {
  return queryOptions({
    queryKey: ['host-secrets', fleet],
    queryFn: ({ signal }) => get('/host-secrets', { query: { fleet }, signal }),
    refetchInterval: (query) => (query.state.data?.items.length ? 15_000 : false),
  });
}

/** The target version of a fleet, and what could be chosen instead. */
export function versionOptionsQuery(name: string) {
  return queryOptions({
    queryKey: fleetKeys.versions(name),
    queryFn: ({ signal }) => get('/fleets/{name}/version-options', { path: { name }, signal }),
  });
}
