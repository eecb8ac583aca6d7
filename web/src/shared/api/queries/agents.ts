import { keepPreviousData, queryOptions } from '@tanstack/react-query';
import { get } from '../client';
import type { AgentListQuery, ConfigSource, HostListQuery } from '../types';

/** One of an agent's configurations, and its current hash. */
export type ConfigRef = { source: ConfigSource; hash: string };

export const agentKeys = {
  all: ['agents'] as const,
  lists: ['agents', 'list'] as const,
  list: (query: AgentListQuery) => ['agents', 'list', query] as const,
  heatmap: (query: AgentListQuery) => ['agents', 'list', 'heatmap', query] as const,
  workloads: (query: AgentListQuery) => ['agents', 'list', 'workloads', query] as const,
  hosts: (query: HostListQuery) => ['agents', 'list', 'hosts', query] as const,
  facets: (query: AgentListQuery) => ['agents', 'facets', query] as const,
  allFacets: ['agents', 'facets'] as const,
  details: ['agents', 'one'] as const,
  one: (id: string) => ['agents', 'one', id] as const,
  credential: (id: string) => ['agents', 'one', id, 'credential'] as const,
  temporaryChange: (id: string, change: string) =>
    ['agents', 'one', id, 'temporary-change', change] as const,
  events: (id: string) => ['agents', 'one', id, 'events'] as const,
  config: (id: string, source: ConfigSource, hash: string) =>
    ['agents', 'config', id, source, hash] as const,
  configDiff: (id: string, from: ConfigRef, to: ConfigRef) =>
    ['agents', 'config-diff', id, from, to] as const,
  components: (id: string, hash: string) => ['agents', 'components', id, hash] as const,
  explanation: (id: string, hash: string) => ['agents', 'one', id, 'explain', hash] as const,
};

export function agentListQuery(query: AgentListQuery) {
  return queryOptions({
    queryKey: agentKeys.list(query),
    queryFn: ({ signal }) => get('/agents', { query, signal }),
    placeholderData: keepPreviousData,
  });
}

export function hostListQuery(query: HostListQuery) {
  return queryOptions({
    queryKey: agentKeys.hosts(query),
    queryFn: ({ signal }) => get('/hosts', { query, signal }),
    placeholderData: keepPreviousData,
  });
}

/** Counts per filter value; page and order make no difference to them. */
export function agentFacetsQuery(filter: AgentListQuery) {
  const { limit: _limit, offset: _offset, sort: _sort, ...query } = filter;
  return queryOptions({
    queryKey: agentKeys.facets(query),
    queryFn: ({ signal }) => get('/agents/facets', { query, signal }),
    placeholderData: keepPreviousData,
  });
}

/** Every agent in one word; page and order make no difference. */
export function agentHeatmapQuery(filter: AgentListQuery) {
  const { limit: _limit, offset: _offset, sort: _sort, ...query } = filter;
  return queryOptions({
    queryKey: agentKeys.heatmap(query),
    queryFn: ({ signal }) => get('/agents/heatmap', { query, signal }),
    placeholderData: keepPreviousData,
  });
}

/** The agents by Kubernetes workload; page and order make no difference. */
export function agentWorkloadsQuery(filter: AgentListQuery) {
  const { limit: _limit, offset: _offset, sort: _sort, ...query } = filter;
  return queryOptions({
    queryKey: agentKeys.workloads(query),
    queryFn: ({ signal }) => get('/agents/workloads', { query, signal }),
    placeholderData: keepPreviousData,
  });
}

/** Counts of collectors alone: only they belong to fleets and get configurations. */
export const collectorFacetsQuery = agentFacetsQuery({ kind: ['collector'] });

export function agentQuery(id: string) {
  return queryOptions({
    queryKey: agentKeys.one(id),
    queryFn: ({ signal }) => get('/agents/{id}', { path: { id }, signal }),
    // A commit that waits changes the agent's revision status, but causes no event for the agent.
    refetchInterval: 10_000,
  });
}

export function agentEventsQuery(id: string) {
  return queryOptions({
    queryKey: agentKeys.events(id),
    queryFn: ({ signal }) =>
      get('/agents/{id}/events', { path: { id }, query: { limit: 100 }, signal }),
  });
}

/** A configuration by its hash: the same hash never needs a second look. */
export function agentConfigQuery(id: string, source: ConfigSource, hash: string) {
  return queryOptions({
    queryKey: agentKeys.config(id, source, hash),
    queryFn: ({ signal }) =>
      source === 'effective'
        ? get('/agents/{id}/effective-config', { path: { id }, signal })
        : get('/agents/{id}/desired-config', { path: { id }, query: { which: source }, signal }),
    staleTime: Number.POSITIVE_INFINITY,
  });
}

/** The server's side-by-side comparison, cached by both hashes. */
export function agentConfigDiffQuery(id: string, from: ConfigRef, to: ConfigRef) {
  return queryOptions({
    queryKey: agentKeys.configDiff(id, from, to),
    queryFn: ({ signal }) =>
      get('/agents/{id}/config-diff', {
        path: { id },
        query: { from: from.source, to: to.source, detail: 'rows' },
        signal,
      }),
    staleTime: Number.POSITIVE_INFINITY,
  });
}

/** What is built into the collector of the agent; the same hash never needs a second look. */
export function agentComponentsQuery(id: string, hash: string, desired = '') {
  return queryOptions({
    queryKey: [...agentKeys.components(id, hash), desired],
    queryFn: ({ signal }) => get('/agents/{id}/components', { path: { id }, signal }),
    staleTime: Number.POSITIVE_INFINITY,
  });
}

/** What the active revision renders for the agent; `hash` is what it rendered last. */
export function agentExplanationQuery(id: string, hash: string) {
  return queryOptions({
    queryKey: agentKeys.explanation(id, hash),
    queryFn: ({ signal }) => get('/agents/{id}/explain', { path: { id }, signal }),
  });
}

export const temporaryChangeQuery = (id: string, change: string) =>
  queryOptions({
    queryKey: agentKeys.temporaryChange(id, change),
    queryFn: ({ signal }) =>
      get('/agents/{id}/temporary-changes/{change}', { path: { id, change }, signal }),
  });

export const agentCredentialQuery = (id: string) =>
  queryOptions({
    queryKey: agentKeys.credential(id),
    queryFn: ({ signal }) => get('/agents/{id}/credential', { path: { id }, signal }),
  });
