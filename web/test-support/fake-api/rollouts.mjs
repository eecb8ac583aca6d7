// Rollouts of the stand-in: one in each state that a person meets.
import { checksFailed, checksToCome, checksUnderWay } from './checks.mjs';
import { CAUSE, WARNING } from './commits.mjs';
import { APPLIED, ago, LATEST, sha256 } from './data.mjs';

/**
 * @typedef {import('../../src/shared/api/types').Rollout} Rollout
 * @typedef {import('../../src/shared/api/types').RolloutCounts} Counts
 * @typedef {import('../../src/shared/api/types').RolloutEvent} Event
 * @typedef {import('../../src/shared/api/types').RolloutTarget} Target
 * @typedef {{rollout: Rollout, targets: Target[], events: Event[]}} FakeRollout
 * @typedef {import('../../src/shared/api/types').RolloutAction['action']} Action
 */

const MINUTE = 60_000;
const LIVE = ['pending', 'running', 'waiting_approval', 'paused', 'failed', 'rolling_back'];
/** @type {Record<Action, Rollout['status'][]>} */
const ALLOWED = {
  pause: ['pending', 'running', 'waiting_approval'],
  resume: ['paused'],
  abort: ['pending', 'running', 'waiting_approval', 'paused', 'failed', 'rolling_back'],
  approve: ['waiting_approval'],
  rollback: ['running', 'waiting_approval', 'paused', 'failed'],
  'retry-failed': ['paused', 'failed'],
  'override-freeze': [],
  'override-backlog': [],
  'accept-volume-drop': [],
  'accept-finding': [],
};
/** @type {Record<Action, Rollout['status']>} */
const AFTER = {
  pause: 'paused',
  resume: 'running',
  abort: 'aborted',
  approve: 'running',
  rollback: 'rolling_back',
  'retry-failed': 'running',
  'override-freeze': 'running',
  'override-backlog': 'running',
  'accept-volume-drop': 'running',
  'accept-finding': 'running',
};

/** @param {readonly Target['status'][]} statuses @returns {Counts} */
function countsOf(statuses) {
  /** @param {Target['status'][]} wanted */
  const of = (...wanted) => statuses.filter((status) => wanted.includes(status)).length;
  return {
    total: statuses.length,
    pending: of('pending'),
    waitingWindow: of('waiting_window'),
    inProgress: of('in_progress', 'verifying'),
    verifying: of('verifying'),
    succeeded: of('succeeded'),
    failed: of('failed'),
    skipped: of('skipped'),
    cancelled: of('cancelled'),
    rolledBack: of('rolled_back'),
  };
}

/** @param {Rollout['status']} status @returns {Rollout['actions']} */
function actionsOf(status) {
  // The server lists that action only for fleets with self-telemetry.
  const names = Object.keys(ALLOWED).filter((action) => action !== 'override-backlog');
  return /** @type {Action[]} */ (names).map((action) => {
    const allowed = ALLOWED[action].includes(status);
    return {
      action,
      allowed,
      needsReason: action === 'override-freeze',
      permission: 'rollouts:operate',
      ...(!allowed && { reason: `not possible while the rollout is ${status}` }),
    };
  });
}

/** @param {string} host @param {number} wave @param {Target['status']} status @returns {Omit<Target, 'rolloutId'>} */
function target(host, wave, status) {
  const begun = !['pending', 'waiting_window'].includes(status);
  return {
    agentId: sha256(host).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5'),
    hostname: host,
    wave,
    status,
    fromRef: sha256('before'),
    toRef: sha256('after'),
    attempts: begun ? 1 : 0,
    updatedAt: ago(MINUTE),
    ...(begun && { startedAt: ago(3 * MINUTE) }),
    ...(status === 'failed' && { lastError: 'bind: address already in use', reason: 'unhealthy' }),
    ...(status === 'verifying' && {
      waiting: {
        code: 'health_wait',
        text: 'verifying health',
        since: ago(20_000),
        until: ago(-40_000),
        next: 'the agent stays healthy for the bake time, or fails',
      },
      progress: {
        phase: 'health_wait',
        source: 'agent',
        attempt: 1,
        updatedAt: ago(20_000),
        steps: [
          { name: 'offered', status: 'done', startedAt: ago(60_000), finishedAt: ago(58_000) },
          { name: 'applying', status: 'done', startedAt: ago(58_000), finishedAt: ago(20_000) },
          { name: 'health_wait', status: 'running', startedAt: ago(20_000) },
        ],
      },
    }),
  };
}

/**
 * @param {{id: string, fleet: string, status: Rollout['status'], waves: Target['status'][][], waiting?: Rollout['waiting'], checks?: Rollout['waves'][number]['checks'][], minutes: number}} given
 * @returns {FakeRollout}
 */
function rollout({ id, fleet, status, waves, waiting, checks, minutes }) {
  /** @param {Target['status'][]} wave @param {number} index */
  const isUnderWay = (wave, index) =>
    wave.some((each) => !['succeeded', 'skipped'].includes(each)) ||
    checks?.[index]?.some((check) => check.state !== 'passed');
  const current = Math.max(0, waves.findIndex(isUnderWay));
  const over = !LIVE.includes(status);
  const targets = waves.flatMap((statuses, wave) =>
    statuses.map((each, index) => ({
      rolloutId: id,
      ...target(`${fleet}-${String(wave * 100 + index + 1).padStart(3, '0')}`, wave, each),
    })),
  );
  return {
    targets,
    events: [
      {
        id: 2,
        time: ago((minutes - 1) * MINUTE),
        type: 'started',
        severity: 'info',
        message: 'the rollout started',
        actor: 'system',
      },
      {
        id: 1,
        time: ago(minutes * MINUTE),
        type: 'created',
        severity: 'info',
        message: `the rollout was created for ${targets.length} agents`,
        actor: 'gitops',
      },
    ],
    rollout: {
      id,
      kind: 'config',
      fleetName: fleet,
      policyName: 'default',
      policy: {
        name: 'default',
        path: 'policies/default.yaml',
        commit: APPLIED,
        maxConcurrent: 50,
        healthWait: '1m',
        applyTimeout: '5m',
        offlineGracePeriod: '15m',
        failureThreshold: { maxFailed: 2, maxFailedPercent: 0 },
        onFailure: 'pause',
        defaultTimezone: 'UTC',
        maintenanceWindows: [{ days: ['mon', 'tue'], start: '22:00', end: '04:00' }],
      },
      status,
      fromRef: APPLIED,
      toRef: LATEST,
      gitCommit: LATEST,
      causedBy: CAUSE,
      warnings: [WARNING],
      currentWave: current,
      waves: waves.map((statuses, index) => ({
        index,
        name: index === 0 ? 'canary' : 'all',
        percent: index === 0 ? 10 : 100,
        requireApproval: index > 0,
        status:
          index < current || over
            ? 'completed'
            : index > current
              ? 'pending'
              : status === 'waiting_approval'
                ? 'waiting_approval'
                : 'running',
        ...(index <= current &&
          status !== 'waiting_approval' && { startedAt: ago((minutes - 1 - 3 * index) * MINUTE) }),
        ...(index < current && {
          startedAt: ago((minutes - 1) * MINUTE),
          finishedAt: ago((minutes - 4) * MINUTE),
        }),
        counts: countsOf(statuses),
        threshold: { failed: statuses.filter((each) => each === 'failed').length, allowed: 2 },
        ...(checks?.[index] && { checks: checks[index] }),
      })),
      counts: countsOf(waves.flat()),
      createdBy: 'gitops',
      origin: 'gitops',
      createdAt: ago(minutes * MINUTE),
      startedAt: ago((minutes - 1) * MINUTE),
      updatedAt: ago(MINUTE),
      ...(over && { finishedAt: ago((minutes - 5) * MINUTE) }),
      ...(waiting && { waiting }),
      ...(status === 'running' && {
        estimate: {
          earliestEnd: ago(-8 * MINUTE),
          latestEnd: ago(-90 * MINUTE),
          because: 'agents change 1 at a time, each has to stay healthy for 1m',
        },
      }),
      actions: actionsOf(status),
    },
  };
}

/** @param {number} count @param {Target['status']} value */
const many = (count, value) => Array.from({ length: count }, () => value);

/** @returns {FakeRollout[]} */
export function fakeRollouts() {
  return [
    rollout({
      id: '0199d3a0-0000-7000-8000-000000000001',
      fleet: 'edge',
      status: 'waiting_approval',
      waves: [many(6, 'succeeded'), many(58, 'pending')],
      minutes: 12,
      waiting: {
        code: 'approval',
        text: 'wave 2 ("all") is awaiting approval',
        since: ago(4 * MINUTE),
        next: 'an operator with the rollouts:operate permission approves it',
      },
    }),
    rollout({
      id: '0199d3a0-0000-7000-8000-000000000002',
      fleet: 'gateways',
      status: 'running',
      waves: [['verifying'], many(7, 'pending')],
      minutes: 2,
      waiting: {
        code: 'health_wait',
        text: 'verifying health',
        since: ago(20_000),
        until: ago(-40_000),
        next: 'the agent stays healthy for the bake time, or fails',
      },
    }),
    rollout({
      id: '0199d3a0-0000-7000-8000-000000000003',
      fleet: 'kubernetes-nodes',
      status: 'paused',
      waves: [
        ['succeeded', 'failed', 'failed', 'failed'],
        [...many(30, 'pending'), 'waiting_window', 'waiting_window'],
      ],
      minutes: 40,
      waiting: {
        code: 'operator',
        text: '3 of 4 agents in wave 1 ("canary") failed; the policy stops at 3',
        since: ago(25 * MINUTE),
        next: 'an operator resumes, retries, rolls back or aborts',
      },
    }),
    rollout({
      id: '0199d3a0-0000-7000-8000-000000000004',
      fleet: 'windows-hosts',
      status: 'completed',
      waves: [many(3, 'succeeded'), [...many(18, 'succeeded'), 'skipped']],
      minutes: 300,
    }),
    rollout({
      id: '0199d3a0-0000-7000-8000-000000000005',
      fleet: 'sandbox',
      status: 'running',
      waves: [many(2, 'succeeded'), many(14, 'pending')],
      checks: [checksUnderWay(), checksToCome()],
      minutes: 9,
      waiting: {
        code: 'check',
        text: 'waiting for refused: 2 of 3 passes, next in 40s',
        since: ago(5 * MINUTE),
        until: ago(-9 * MINUTE),
        next: 'it passes, or times out after 10m and fails the wave',
      },
    }),
    rollout({
      id: '0199d3a0-0000-7000-8000-000000000006',
      fleet: 'windows-hosts',
      status: 'paused',
      waves: [many(2, 'succeeded'), many(20, 'pending')],
      checks: [checksFailed(), checksToCome()],
      minutes: 45,
      waiting: {
        code: 'operator',
        text: 'check volume in wave 1 ("canary") failed: ratio 0.49 is not >= 0.8',
        since: ago(27 * MINUTE),
        next: 'an operator resumes, retries, rolls back or aborts',
      },
    }),
  ];
}

/** @param {Rollout} rollout */
function summaryOf({ waves, policy: _policy, actions: _actions, commit: _commit, ...rest }) {
  return { ...rest, waveCount: waves.length };
}

/** @template T @param {T[]} all @param {URLSearchParams} query */
function page(all, query) {
  const limit = Number(query.get('limit') ?? 50);
  const offset = Number(query.get('offset') ?? 0);
  return { items: all.slice(offset, offset + limit), total: all.length, limit, offset };
}

/** @param {FakeRollout[]} all @param {URLSearchParams} query */
export function listRollouts(all, query) {
  const fleets = query.getAll('fleet');
  const active = query.get('active');
  const found = all
    .map((each) => summaryOf(each.rollout))
    .filter((each) => fleets.length === 0 || fleets.includes(each.fleetName))
    .filter((each) => !active || String(LIVE.includes(each.status)) === active);
  return page(found, query);
}

/** @param {FakeRollout} found @param {URLSearchParams} query */
export function listTargets(found, query) {
  const agent = query.get('agent');
  const wave = query.get('wave');
  const matching = found.targets
    .filter((each) => !agent || each.agentId === agent)
    .filter((each) => wave === null || each.wave === Number(wave));
  return page(matching, query);
}

/** @param {FakeRollout} found @param {string} name @returns {string | undefined} why not */
export function act(found, name) {
  const action = /** @type {Action} */ (name);
  const { rollout: current } = found;
  if (!ALLOWED[action].includes(current.status)) return `the rollout is ${current.status}`;
  current.status = AFTER[action];
  current.actions = actionsOf(current.status);
  delete current.waiting;
  return undefined;
}

/** @param {FakeRollout} found */
export function listChanges({ targets }) {
  const [first] = targets;
  const change = first && {
    fromRef: first.fromRef,
    toRef: first.toRef,
    agents: targets.length,
    exampleAgentId: first.agentId,
    diffLeftOut: false,
    diff: [
      '@@ -12,4 +12,4 @@',
      ' exporters:',
      '   otlp_http/backend:',
      '-    endpoint: https://old.example.net',
      '+    endpoint: https://new.example.net',
      '     compression: gzip',
      '',
    ].join('\n'),
  };
  const items = change ? [change] : [];
  return { items, total: items.length, limit: 10, offset: 0 };
}

/**
 * @param {import('../../src/shared/api/types').Rollout} rollout
 * @returns {import('../../src/shared/api/types').NextStep | undefined}
 */
export function nextStepOf({ id: rolloutId, status, finishedAt }) {
  if (finishedAt) return undefined;
  if (status !== 'paused') return { kind: 'wait', text: 'wait for the rollout', answers: [] };
  return {
    kind: 'question',
    text: 'should the rollout continue?',
    answers: [
      { kind: 'resume', when: 'the change is fine', text: 'resume the rollout', rolloutId },
      { kind: 'rollback', when: 'it is bad', text: 'roll it back', rolloutId },
    ],
  };
}
