// A STAND-IN FOR DEVELOPING THE UI AND FOR COMPONENT TESTS: see data.mjs.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join, normalize } from 'node:path';
import { fakeArtifacts, fakeDistributions, fakeRelays } from './artifacts.mjs';
import { auditPage, fakeAudit } from './audit.mjs';
import { blueprintDetail, fakeBlueprints, renderingOf } from './blueprints.mjs';
import { fakeCatalogue, fakeCataloguePreview } from './catalogue.mjs';
import { fakeCommits, POLICY, WARNING } from './commits.mjs';
import { comparisonOf } from './configs.mjs';
import { fakeConnectionPlan, fakeConnections } from './connections.mjs';
import { ago, COMPONENTS, freshState, fullState, sha256 } from './data.mjs';
import { explanationOf } from './explanation.mjs';
import { flowOf } from './flow.mjs';
import { fakeFailures, historyOf, historyOverview } from './history.mjs';
import { fakeHostSecrets, fakeRestartPlan } from './hostSecrets.mjs';
import { fakeBundles, fakeCommands, fakeHelmCommand } from './install.mjs';
import { fakePeople, fakeRevocation, fakeTokens, peopleSessions, refusedHosts } from './people.mjs';
import { actionPlan, commitPlan, promotionPlan, revertPlan } from './plans.mjs';
import { fakeChannels, fakeReleases } from './releases.mjs';
import {
  act,
  fakeRollouts,
  listChanges,
  listRollouts,
  listTargets,
  nextStepOf,
} from './rollouts.mjs';
import { versionOptions } from './versions.mjs';

/**
 * @typedef {import('../../src/shared/api/types').AgentSummary} AgentSummary
 * @typedef {import('../../src/shared/api/types').AgentDetail} AgentDetail
 * @typedef {import('../../src/shared/api/types').AgentFacets} AgentFacets
 * @typedef {import('../../src/shared/api/types').FacetCount} FacetCount
 * @typedef {import('../../src/shared/api/types').FleetCounts} FleetCounts
 * @typedef {import('../../src/shared/api/types').FleetSummary} FleetSummary
 * @typedef {import('../../src/shared/api/types').SavedFilter} SavedFilter
 * @typedef {import('../../src/shared/api/types').Stats} Stats
 * @typedef {import('./data.mjs').State} State
 * @typedef {import('node:http').ServerResponse} Response
 * @typedef {{dist?: string, scenario?: 'full' | 'fresh', delayMillis?: number}} Options
 */

/** Filters with the field of an agent that they look at, and the facet with their counts. */
const DIMENSIONS = /** @type {const} */ ({
  status: ['status', 'status'],
  health: ['health', 'health'],
  kind: ['kind', 'kinds'],
  version: ['version', 'versions'],
  fleet: ['fleetName', 'fleets'],
  configSync: ['configSync', 'configSync'],
  configProof: ['configProof', 'configProof'],
  os: ['osType', 'osTypes'],
  state: ['state', 'states'],
  healthState: ['healthState', 'healthStates'],
  syncState: ['syncState', 'syncStates'],
  cause: ['cause', 'causes'],
  updater: ['updater', 'updaters'],
});
const SORTS = [
  'hostname',
  'state',
  'healthState',
  'syncState',
  'status',
  'health',
  'fleet',
  'version',
  'configSync',
  'lastSeenAt',
];
/** Troubles, the worst first. */
const URGENCY = ['config_failed', 'several_fleets', 'unhealthy', 'config_differs'];
/** @type {Record<string, {role: 'viewer' | 'operator' | 'admin', permissions: string[]}>} */
const USERS = {
  admin: {
    role: 'admin',
    permissions: [
      'read',
      'gitops:sync',
      'agents:operate',
      'agents:delete',
      'audit:read',
      'releases:acknowledge',
      'notifications:test',
    ],
  },
  viewer: { role: 'viewer', permissions: ['read'] },
};
/** @type {import('../../src/shared/api/types').AuthConfig} */
const AUTH_CONFIG = {
  oidcEnabled: false,
  devLoginEnabled: true,
  bootstrapPasswordEnabled: false,
  bootstrapTokenEnabled: false,
  ui: { defaultLanguage: 'en', languages: ['en'] },
};
const CSP = [
  "default-src 'self'",
  "style-src 'self'",
  "script-src 'self'",
  "object-src 'none'",
  "base-uri 'self'",
  "frame-ancestors 'none'",
  "form-action 'self'",
  "require-trusted-types-for 'script'",
].join('; ');
/** @type {Record<string, string>} */
const TYPES = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.md': 'text/plain; charset=utf-8',
};

// In two steps: of one, Vite makes an address of its web server.
const HERE = import.meta.url;
const NOTICES = new URL('../../../THIRD_PARTY_NOTICES', HERE);

class Problem extends Error {
  /** @param {number} status @param {string} code @param {string} title @param {string} [detail] */
  constructor(status, code, title, detail) {
    super(title);
    this.status = status;
    this.code = code;
    this.detail = detail;
  }
}

/** @param {string} dimension @param {AgentSummary} agent */
function fieldOf(dimension, agent) {
  return String(agent[/** @type {keyof AgentSummary} */ (dimension)] ?? '');
}

/** The fake knows no search key. @param {URLSearchParams} query */
function searchWarnings(query) {
  const key = /([\w.]+)=/.exec(query.get('q') ?? '')?.[1];
  return key ? { warnings: [`unknown search key ${key}`] } : {};
}

/** @param {State} state @param {URLSearchParams} query @param {string} [except] */
function matching(state, query, except) {
  const text = (query.get('q') ?? '').toLowerCase().replace(/^-[\w.]+=\S+$/, '');
  if (text.startsWith('('))
    throw new Problem(400, 'bad_request', 'Bad request', 'the ( at position 1 is not closed');
  /** @type {Map<string, string[]>} */
  const wanted = new Map();
  for (const pair of query.getAll('attr')) {
    const [key = '', value = ''] = pair.split(/=(.*)/s);
    wanted.set(key, [...(wanted.get(key) ?? []), value]);
  }
  const filters = Object.entries(DIMENSIONS)
    .filter(([dimension]) => dimension !== except && query.has(dimension))
    .map(([dimension, [field]]) => ({ field, values: query.getAll(dimension) }));
  return [...state.agents.values()].filter(({ detail }) => {
    const { summary, agent } = detail;
    const attributes = () => ({
      ...agent.nonIdentifyingAttributes,
      ...agent.identifyingAttributes,
    });
    if (text) {
      const words = [summary.hostname, summary.id, summary.version, ...Object.values(attributes())];
      if (!words.some((word) => word.toLowerCase().includes(text))) return false;
    }
    for (const [key, values] of wanted) {
      if (key === except) continue;
      const label = key.startsWith('labels.') ? agent.labels[key.slice(7)] : attributes()[key];
      if (!values.includes(label ?? '')) return false;
    }
    return filters.every(({ field, values }) => values.includes(fieldOf(field, summary)));
  });
}

/** @param {State} state @param {URLSearchParams} query @returns {AgentFacets} */
function facets(state, query) {
  /** @param {string} dimension @param {(agent: AgentDetail) => string | undefined} valueIn */
  const counted = (dimension, valueIn) => {
    /** @type {Map<string, number>} */
    const counts = new Map();
    for (const { detail } of matching(state, query, dimension)) {
      const value = valueIn(detail);
      if (value !== undefined) counts.set(value, (counts.get(value) ?? 0) + 1);
    }
    return [...counts]
      .map(([value, count]) => ({ value, count }))
      .sort((a, b) => b.count - a.count || a.value.localeCompare(b.value));
  };
  const fields = Object.entries(DIMENSIONS).map(([dimension, [field, facet]]) => [
    facet,
    counted(dimension, ({ summary }) => fieldOf(field, summary)),
  ]);
  /** @param {string} name */
  const attribute = (name) => counted(name, ({ agent }) => agent.nonIdentifyingAttributes[name]);
  return {
    total: matching(state, query).length,
    ...searchWarnings(query),
    ...Object.fromEntries(fields),
    siteTypes: attribute('site.type'),
    countries: attribute('site.country'),
  };
}

/** @param {State} state @param {URLSearchParams} query */
function heatmap(state, query) {
  const all = matching(state, query)
    .map(({ detail }) => detail.summary)
    .sort((a, b) => Number(a.state === 'ok') - Number(b.state === 'ok'));
  const fleets = [...new Set(all.map((agent) => agent.fleetName ?? ''))];
  return {
    total: all.length,
    fleets: fleets.map((fleet) => {
      const own = all.filter((agent) => (agent.fleetName ?? '') === fleet);
      return {
        fleet,
        ids: own.map((agent) => agent.id),
        hostnames: own.map((agent) => agent.hostname),
        states: own.map((agent) => agent.state),
        healthStates: own.map((agent) => agent.healthState),
      };
    }),
  };
}

/** @param {State} state @param {URLSearchParams} query */
function page(state, query) {
  const sort = query.get('sort') ?? 'hostname';
  const field = sort.replace(/^-/, '');
  if (!SORTS.includes(field))
    throw new Problem(400, 'bad_request', 'Bad request', `unknown sort ${field}`);
  const collator = new Intl.Collator('en', { numeric: true });
  const direction = sort.startsWith('-') ? -1 : 1;
  const limit = Number(query.get('limit') ?? 50);
  const offset = Number(query.get('offset') ?? 0);
  const all = matching(state, query)
    .map(({ detail }) => detail.summary)
    .sort(
      (a, b) =>
        direction * collator.compare(fieldOf(field, a), fieldOf(field, b)) ||
        a.id.localeCompare(b.id),
    );
  return {
    items: all.slice(offset, offset + limit),
    ...searchWarnings(query),
    total: all.length,
    limit,
    offset,
  };
}

/** @param {FacetCount[]} counts @param {string} value */
const of = (counts, value) => counts.find((each) => each.value === value)?.count ?? 0;

/** @param {State} state @param {string} fleet @returns {FleetCounts} */
function countsOf(state, fleet) {
  const found = facets(state, new URLSearchParams([['fleet', fleet]]));
  return {
    fleet,
    total: found.total,
    online: of(found.status, 'online'),
    healthy: of(found.health, 'healthy'),
    inSync: of(found.configSync, 'in_sync'),
    pending: of(found.configSync, 'pending'),
    failed: of(found.configSync, 'failed'),
    onTarget: 0,
    sync: found.configSync,
    states: found.states,
    healthStates: found.healthStates,
    syncStates: found.syncStates,
  };
}

/** @param {State} state @param {State['fleets'][number]} fleet @returns {FleetSummary} */
function fleetSummary(state, fleet) {
  const { version } = fleet.collector;
  return {
    fleet,
    status: {
      agents: countsOf(state, fleet.name),
      versions: [],
      activeRollouts: [],
      behindLatest: false,
      revisionStatus: historyOf(fleet.name).revisionStatus,
      versionTarget: {
        source: version ? 'git' : 'none',
        selectionEnabled: false,
        ...(version ? { version } : {}),
      },
    },
  };
}

/** @param {State} state @returns {Omit<Stats, 'server' | 'expiringTokens'>} */
function stats(state) {
  /** @type {Map<string, Stats['troubles'][number]>} */
  const troubles = new Map();
  for (const { detail } of state.agents.values()) {
    const { summary } = detail;
    if (['ok', 'offline', 'waiting', 'applying'].includes(summary.state)) continue;
    const cause = (summary.cause ?? '').replace(/^[\w ]+: /, '');
    const known = troubles.get(summary.state + cause) ?? {
      state: summary.state,
      droppingData: summary.healthState === 'dropping_data',
      cause,
      count: 0,
      fleets: summary.state === 'several_fleets' ? ['edge', 'gateways'] : [],
      agents: [],
    };
    known.count += 1;
    if (known.agents.length < 3) known.agents.push({ id: summary.id, hostname: summary.hostname });
    troubles.set(summary.state + cause, known);
  }
  const names = ['', ...state.fleets.map((fleet) => fleet.name)];
  const all = facets(state, new URLSearchParams());
  const collectors = facets(state, new URLSearchParams([['kind', 'collector']]));
  const total = state.agents.size;
  return {
    generatedAt: ago(0),
    agents: {
      total,
      collectors: collectors.total,
      readOnlyCollectors: 0,
      updaters: total - collectors.total,
      online: of(all.status, 'online'),
      offline: of(all.status, 'offline'),
      healthy: of(all.health, 'healthy'),
      unhealthy: of(all.health, 'unhealthy'),
      healthUnknown: of(all.health, 'unknown'),
    },
    versions: collectors.versions.map(({ value, count }) => ({
      version: value,
      count,
      outdated: false,
    })),
    outdated: { count: 0, percent: 0 },
    configSync: all.configSync,
    fleets: names.map((name) => countsOf(state, name)).filter((each) => each.fleet || each.total),
    unassigned: of(collectors.fleets, ''),
    activeRollouts: [],
    gitops: { state: state.gitops.state, issueCount: state.gitops.issues.length },
    facets: collectors,
    troubles: [...troubles.values()].sort(
      (a, b) => URGENCY.indexOf(a.state) - URGENCY.indexOf(b.state),
    ),
    gitopsStatus: state.gitops,
    revisionStatuses: Object.fromEntries(
      state.fleets.map(({ name }) => [name, historyOf(name).revisionStatus]),
    ),
  };
}

/** @param {Options} options */
export function createFakeApi(options = {}) {
  const state = options.scenario === 'fresh' ? freshState() : fullState();
  for (const {
    detail: { summary },
  } of state.agents.values()) {
    if (summary.fleetName && summary.syncState === 'in_sync')
      summary.revisionStatus = historyOf(summary.fleetName).revisionStatus;
  }
  const rollouts = options.scenario === 'fresh' ? [] : fakeRollouts();
  const people = fakePeople();
  const artifacts = options.scenario === 'fresh' ? [] : fakeArtifacts();
  const releases = fakeReleases();
  const audit = fakeAudit();
  /** @type {import('../../src/shared/api/types').SavedFilter[]} */
  const filters = [];
  /** @type {Map<string, string>} */
  const sessions = new Map();
  /** @type {Set<Response>} */
  const streams = new Set();
  /** @type {import('../../src/shared/api/types').SystemInfo['readOnly']} */
  let readOnly = { enabled: false };

  const systemInfo = () => ({
    version: '0.1.0',
    replicaId: 'myriarch-1',
    leaderId: 'myriarch-0',
    database: { ok: true, serverVersion: '17.7', migrationVersion: 25, readOnly: false },
    publicUrl: 'https://fleet.example.net',
    opampEndpoint: 'wss://fleet.example.net/v1/opamp',
    startedAt: ago(86_400_000),
    replicas: ['myriarch-0', 'myriarch-1'].map((id, index) => ({
      id,
      version: '0.1.0',
      isLeader: index === 0,
      connections: index === 0 ? 84 : 43,
      startedAt: ago(86_400_000),
      lastHeartbeatAt: ago(1500),
    })),
    readOnly,
  });

  /** @param {string} event @param {object} data */
  function broadcast(event, data) {
    for (const stream of streams)
      stream.write(`event: ${event}\ndata: ${JSON.stringify(data)}\n\n`);
  }

  /** @param {string} name */
  const me = (name) => ({
    type: /** @type {const} */ ('user'),
    id: name,
    name,
    authMethod: /** @type {const} */ ('dev'),
    ...(USERS[name] ?? USERS.viewer),
    csrfToken: sha256(`csrf ${name}`),
  });

  /**
   * @param {string} method
   * @param {string[]} parts
   * @param {URLSearchParams} query
   * @param {string} user
   * @param {unknown} sent
   */
  function answer(method, parts, query, user, sent) {
    const [first, second = '', third, fourth = ''] = parts;
    const flow = method === 'GET' && flowOf(parts, query, options.scenario !== 'fresh');
    if (flow) return flow;
    switch (`${method} ${first}`) {
      case 'GET auth':
        return me(user);
      case 'GET audit':
        return auditPage(audit, query);
      case 'GET artifacts':
        return { items: artifacts, total: artifacts.length, limit: 500, offset: 0 };
      case 'GET hosts':
        return { items: [], total: 0, limit: 50, offset: 0 };
      case 'GET distributions':
        return { items: fakeDistributions() };
      case 'GET host-secrets':
        return { items: fakeHostSecrets(query.get('fleet')) };
      case 'GET relays':
        return { items: options.scenario === 'fresh' ? [] : fakeRelays() };
      case 'DELETE artifacts':
        if (second === artifacts[0]?.id)
          throw new Problem(
            409,
            'conflict',
            'Conflict',
            'this artifact is being offered to an updater; delete it after the rollout finishes',
          );
        return undefined;
      case 'POST artifacts':
        return { items: artifacts };
      case 'GET blueprints': {
        const all = fakeBlueprints(state.fleets);
        if (!second) return { items: all };
        return blueprintDetail(all, second) ?? missing('blueprint', second);
      }
      case 'POST blueprints':
        return renderingOf(second);
      case 'GET catalogue':
        return { items: fakeCatalogue };
      case 'POST catalogue':
        return fakeCataloguePreview;
      case 'GET saved-filters':
        return { items: filters };
      case 'POST saved-filters': {
        const { name, query: saved, shared = false } = /** @type {SavedFilter} */ (sent);
        const filter = {
          id: String(filters.length + 1),
          userId: user,
          name,
          page: 'agents',
          query: saved,
          shared,
          createdAt: ago(0),
        };
        filters.push(filter);
        return filter;
      }
      case 'DELETE saved-filters':
        filters.splice(
          filters.findIndex((each) => each.id === second),
          1,
        );
        return undefined;
      case 'DELETE agents':
        if (!state.agents.delete(second)) missing('agent', second);
        return undefined;
      case 'GET install':
        return fakeBundles();
      case 'POST install':
        return fakeCommands(sent);
      case 'GET users':
        return { items: people };
      case 'PATCH users': {
        const found = people.find((each) => each.id === second) ?? missing('user', second);
        if (found.id === user)
          throw new Problem(412, 'precondition_failed', 'Precondition failed', 'the last one');
        return Object.assign(found, sent);
      }
      case 'DELETE sessions':
        return undefined;
      case 'GET sessions':
        return { items: peopleSessions(people, user) };
      case 'GET tokens':
        if (third) return fakeRevocation(query.get('keepEnrollmentTokens') === 'true');
        return { items: fakeTokens().tokens };
      case 'GET enrollment-tokens':
        return { items: fakeTokens()['enrollment-tokens'] };
      case 'GET host-credentials': {
        const items = [
          { id: 'c1', hostname: 'web-9', status: 'valid', tokenName: 'edge', issuedAt: ago(86400) },
        ];
        return { items, total: 1, limit: 50, offset: 0 };
      }
      case 'POST host-credentials':
        return { accepted: true, message: "revoked: the host's credential is no longer valid" };
      case 'GET refused-hosts':
        return refusedHosts();
      case 'POST refused-hosts':
        return { accepted: true };
      case 'POST tokens':
        if (third) return fakeRevocation(false);
        return { token: fakeTokens().tokens[0], secret: `myra_${'a'.repeat(32)}` };
      case 'POST enrollment-tokens':
        return {
          token: fakeTokens()['enrollment-tokens'][0],
          secret: `myre_${'e'.repeat(32)}`,
        };

      case 'DELETE enrollment-tokens':
        return undefined;
      case 'GET system':
        return systemInfo();
      case 'GET stats':
        return {
          ...stats(state),
          server: systemInfo(),
          latestRelease: releases.list().items[0],
          expiringTokens: [{ id: 'deploy', name: 'deploy', expiresAt: ago(-3 * 86_400_000) }],
          activeRollouts: listRollouts(rollouts, new URLSearchParams('active=true')).items,
        };
      case 'GET fleet-history':
        return historyOverview(state.fleets.map(({ name }) => name));
      case 'GET fleets': {
        const all = state.fleets.map((fleet) => fleetSummary(state, fleet));
        if (!second) return { items: all };
        const found = all.find(({ fleet }) => fleet.name === second) ?? missing('fleet', second);
        if (third === 'promotion') return { fleet: second, after: [], soak: '0s', waiting: [] };
        if (third === 'history') return historyOf(second);
        if (third === 'promotion-plan') return promotionPlan(second);
        if (third === 'revert-plan') return revertPlan(second);
        if (third === 'unpin-plan') return actionPlan(second, 'gains', true);
        if (third === 'failures') return { items: fakeFailures() };
        if (third === 'restart-plan') return fakeRestartPlan();
        if (third === 'helm-command') return fakeHelmCommand(second);
        return third === 'version-options'
          ? versionOptions(found.fleet)
          : { ...found, configPolicy: POLICY, versionPolicy: POLICY, issues: [] };
      }
      case 'POST fleets': {
        const found =
          state.fleets.find((fleet) => fleet.name === second) ?? missing('fleet', second);
        if (third === 'accept' || ['promote', 'revert', 'unpin'].includes(fourth ?? ''))
          return { message: 'done' };
        const { target } = versionOptions(found);
        return fourth === 'select-version'
          ? { target, planned: false, message: 'saved; the rollout will start once it is planned' }
          : target;
      }
      case 'GET releases':
        if (!second) return releases.list();
        return second === 'compare' ? releases.compare(query.get('from') ?? '') : releases.detail();
      case 'POST releases':
        return second === 'actions'
          ? { accepted: true, message: 'release check requested' }
          : releases.acknowledge();
      case 'GET connections':
        return second === 'plan' ? fakeConnectionPlan() : fakeConnections();
      case 'POST connections':
        return { message: 'requested the change for 1 fleet', warnings: [] };
      case 'GET notifications':
        return { items: fakeChannels() };
      case 'POST notifications':
        return { accepted: true, message: 'the receiver returned 200 ok' };
      case 'GET gitops':
        return second === 'status'
          ? state.gitops
          : { items: state.syncs, total: state.syncs.length, limit: 50, offset: 0 };
      case 'GET windows': {
        const now = Date.now();
        const at = query.get('at') ?? ago(0);
        const hour = 3_600_000;
        return {
          from: ago(0),
          to: ago(-168 * hour),
          at,
          items: ['Europe/Berlin', 'America/Chicago'].map((timezone, index) => ({
            policy: 'default',
            fleets: ['edge', 'gateways'],
            timezone,
            agents: 40 - 13 * index,
            waiting: index,
            mayStart: index === 0,
            ...(index === 1 && {
              obstacle: 'changes are frozen: year-end',
              next: new Date(now + 30 * hour).toISOString(),
            }),
            days: Array.from({ length: 7 }, (_, day) => ago(-(6 + 24 * day) * hour)),
            spans: [
              { from: ago(-4 * hour), to: ago(-8 * hour) },
              { from: ago(-28 * hour), to: ago(-30 * hour), freeze: 'year-end' },
            ],
          })),
        };
      }
      case 'GET rollout-policies':
        return { items: [POLICY] };
      case 'GET commits': {
        if (third) return commitPlan(third.replace('-plan', ''), query.getAll('fleet'));
        const all = fakeCommits(state);
        const text = (query.get('q') ?? '').toLowerCase();
        const items = all.filter(
          (each) => each.sha.startsWith(text) || each.message.toLowerCase().includes(text),
        );
        if (!second) return { items, total: items.length, limit: 50, offset: 0 };
        const commit = all.find((each) => each.sha.startsWith(second)) ?? missing('commit', second);
        return {
          commit,
          issues: [WARNING],
          rollouts: commit.active ? listRollouts(rollouts, query).items : [],
          fleetStates: commit.active
            ? [
                {
                  fleetName: 'edge',
                  commitState: 'rolling_out',
                  commit,
                  text: 'wave 2 is awaiting approval',
                  next: { kind: 'wait', text: 'wait for the approval', answers: [] },
                },
              ]
            : [],
        };
      }
      case 'POST commits':
        if (fourth !== 'approve')
          return { message: 'done', fleets: [{ fleet: 'edge', done: true, message: 'done' }] };
        return {
          items: rollouts
            .filter((each) => each.rollout.status === 'waiting_approval')
            .map((found) => ({
              rolloutId: found.rollout.id,
              fleetName: found.rollout.fleetName,
              wave: found.rollout.currentWave,
              approved: act(found, 'approve') === undefined,
            })),
        };
      case 'GET rollouts': {
        if (!second) return listRollouts(rollouts, query);
        const found =
          rollouts.find((each) => each.rollout.id === second) ?? missing('rollout', second);
        if (third === 'targets') return listTargets(found, query);
        if (third === 'changes') return listChanges(found);
        if (third === 'timeline') return { items: found.events };
        if (third === 'rollback-plan') return actionPlan(found.rollout.fleetName, 'loses');
        return { ...found.rollout, next: nextStepOf(found.rollout) };
      }
      case 'POST rollouts': {
        const found =
          rollouts.find((each) => each.rollout.id === second) ?? missing('rollout', second);
        const refusal = act(found, fourth);
        if (refusal) throw new Problem(412, 'precondition_failed', 'Precondition failed', refusal);
        return found.rollout;
      }
      case 'POST gitops':
        state.gitops.lastSyncAt = ago(0);
        setTimeout(
          () =>
            broadcast('gitops.synced', {
              revision: state.gitops.latestCommit?.sha,
              applied: false,
            }),
          400,
        );
        return { accepted: true, message: 'sync requested' };
      case 'POST agents': {
        const found = state.agents.get(second) ?? missing('agent', second);
        const action = found.detail.actions.find((each) => each.name === fourth);
        if (!action?.allowed)
          throw new Problem(412, 'precondition_failed', 'Precondition failed', action?.reason);
        found.events.unshift({
          id: found.events.length + 1,
          agentId: second,
          time: ago(0),
          type: `${fourth}_requested`,
          severity: 'info',
          message: `${fourth} requested`,
        });
        return { accepted: true, message: `${fourth} requested` };
      }
      case 'GET agents': {
        if (!second) return page(state, query);
        if (second === 'facets') return facets(state, query);
        if (second === 'workloads') return { items: [], total: 0 };
        if (second === 'heatmap') return heatmap(state, query);
        const found = state.agents.get(second) ?? missing('agent', second);
        if (!third) return found.detail;
        if (third === 'events') return { items: found.events, nextBefore: 0 };
        if (third === 'explain') return explanationOf(found.detail);
        if (third === 'credential')
          return {
            type: 'shared_token',
            tokenName: 'edge',
            issuedAt: ago(0),
            fleetInherited: true,
          };
        if (third === 'components') return { hash: '00', components: COMPONENTS };
        if (third === 'config-diff') {
          const [from, to] = [query.get('from') ?? 'desired', query.get('to') ?? 'effective'];
          const before = found.configs[from] ?? missing('configuration', from);
          const after = found.configs[to] ?? missing('configuration', to);
          const comparison = comparisonOf(before, after, to === 'effective');
          return {
            from,
            to,
            fromHash: sha256(before),
            toHash: sha256(after),
            diff: '',
            comparison,
          };
        }
        const source =
          third === 'effective-config' ? 'effective' : (query.get('which') ?? 'desired');
        const body = found.configs[source];
        if (body === undefined)
          throw new Problem(
            404,
            'not_found',
            'There is no such configuration',
            `The agent has no ${source} configuration.`,
          );
        return { hash: sha256(body), contentType: 'text/yaml', body, source };
      }
      default:
        return missing('resource', parts.join('/'));
    }
  }

  /** @param {string} what @param {string} name @returns {never} */
  function missing(what, name) {
    throw new Problem(
      404,
      'not_found',
      `There is no such ${what}`,
      `No ${what} has the name ${name}.`,
    );
  }

  const server = createServer((request, response) => {
    const url = new URL(request.url ?? '/', 'http://fake');
    const requestId = createHash('md5').update(`${Math.random()}`).digest('hex').slice(0, 16);
    response.setHeader('x-request-id', requestId);
    response.setHeader('content-security-policy', CSP);
    if (!url.pathname.startsWith('/api/v1/')) return file(url.pathname, response);
    const run = async () => {
      try {
        await api(url, request, response);
      } catch (error) {
        const problem =
          error instanceof Problem
            ? error
            : new Problem(500, 'internal', 'Internal error', String(error));
        send(
          response,
          problem.status,
          {
            type: 'about:blank',
            title: problem.message,
            status: problem.status,
            code: problem.code,
            detail: problem.detail,
            requestId,
          },
          'application/problem+json',
        );
      }
    };
    setTimeout(() => void run(), options.delayMillis ?? 0);
    return undefined;
  });

  /** @param {import('node:http').IncomingMessage} request */
  async function jsonOf(request) {
    let text = '';
    for await (const chunk of request) text += chunk;
    return JSON.parse(text);
  }

  /** @param {URL} url @param {import('node:http').IncomingMessage} request @param {Response} response */
  async function api(url, request, response) {
    const parts = url.pathname.slice('/api/v1/'.length).split('/').map(decodeURIComponent);
    const method = request.method ?? 'GET';
    const path = parts.join('/');
    if (path === 'auth/config') return send(response, 200, AUTH_CONFIG);
    if (path === 'auth/dev-login') {
      const body = await jsonOf(request);
      if (!USERS[body.username] || body.password !== 'password')
        throw new Problem(401, 'unauthorized', 'Not signed in');
      const token = sha256(`${Math.random()}`);
      sessions.set(token, body.username);
      response.setHeader('set-cookie', `myriarch_session=${token}; Path=/; HttpOnly; SameSite=Lax`);
      return send(response, 200, me(body.username));
    }
    const token = /myriarch_session=(\w+)/.exec(request.headers.cookie ?? '')?.[1] ?? '';
    const user = sessions.get(token);
    if (!user) throw new Problem(401, 'unauthorized', 'Not signed in');
    if (method !== 'GET' && request.headers['x-csrf-token'] !== me(user).csrfToken) {
      throw new Problem(403, 'csrf_failed', 'The CSRF token is missing or wrong');
    }
    if (path === 'events/stream') return stream(response);
    if (path === 'auth/logout') {
      sessions.delete(token);
      return send(response, 204);
    }
    const permission =
      parts[0] === 'agents'
        ? ['reenroll', 'revoke', 'decommission'].includes(parts[3] ?? '')
          ? 'enrollment:manage'
          : 'agents:operate'
        : parts[0] === 'rollouts' || parts[0] === 'commits'
          ? 'rollouts:operate'
          : parts[0] === 'system'
            ? 'system:read_only'
            : parts[0] === 'blueprints' || parts[0] === 'catalogue'
              ? 'read'
              : parts[0] === 'saved-filters'
                ? 'saved_filters:write'
                : 'gitops:sync';
    const { role, permissions } = me(user);
    if (method === 'POST' && role !== 'admin' && !permissions?.includes(permission))
      throw new Problem(403, 'forbidden', 'Not permitted');
    if (path === 'system/actions/read-only') {
      readOnly = { ...(await jsonOf(request)), since: ago(0), by: `user:${user}`, byName: user };
      broadcast('system.changed', {});
      return send(response, 200, readOnly);
    }
    const sent =
      method === 'PATCH' ||
      ['saved-filters', 'blueprints', 'catalogue', 'install'].includes(parts[0] ?? '')
        ? await jsonOf(request).catch(() => undefined)
        : undefined;
    const body = answer(method, parts, url.searchParams, user, sent);
    const status = parts[0]?.endsWith('tokens') ? 201 : parts[0] === 'rollouts' ? 200 : 202;
    return send(response, method === 'POST' ? status : 200, body);
  }

  /** @param {Response} response */
  function stream(response) {
    response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' });
    response.write(': hello\n\n');
    streams.add(response);
    const ping = setInterval(() => response.write(': ping\n\n'), 15_000);
    response.on('close', () => {
      clearInterval(ping);
      streams.delete(response);
    });
  }

  /** @param {Response} response @param {number} status @param {unknown} [body] @param {string} [type] */
  function send(response, status, body, type = 'application/json') {
    response.writeHead(status, { 'content-type': type, 'cache-control': 'no-store' });
    response.end(body === undefined ? undefined : JSON.stringify(body));
  }

  /** @param {string} path @param {Response} response */
  function file(path, response) {
    if (path === '/licenses') {
      response.writeHead(200, { 'content-type': 'text/plain; charset=utf-8' });
      return response.end(readFileSync(NOTICES));
    }
    if (!options.dist) return send(response, 404);
    const name = normalize(path === '/' ? '/index.html' : path);
    for (const candidate of TYPES[extname(name)] ? [name] : ['/index.html']) {
      try {
        const bytes = readFileSync(join(options.dist, candidate));
        response.writeHead(200, {
          'content-type': TYPES[extname(candidate)] ?? 'application/octet-stream',
        });
        return response.end(bytes);
      } catch {
        return send(response, 404);
      }
    }
    return undefined;
  }

  return { server, state, rollouts, sessions, broadcast };
}
