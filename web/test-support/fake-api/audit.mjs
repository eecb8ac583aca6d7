import { ago } from './data.mjs';

/** @typedef {import('../../src/shared/api/types').AuditEvent} AuditEvent */

const MINUTE = 60_000;
const ROLLOUT = '0198f3c0-0000-7000-8000-000000000001';

/** @type {Omit<AuditEvent, 'id' | 'time' | 'actorType' | 'result'>[]} */
const DONE = [
  {
    actorId: 'ada',
    actorName: 'Ada',
    action: 'rollout.approve',
    targetType: 'rollout',
    targetId: ROLLOUT,
    targetName: 'edge-eu',
    details: { wave: 'two', fleet: 'edge-eu', reason: 'looks good' },
    sourceIp: '192.0.2.7',
    requestId: '0198f3c0-1111-7000-8000-000000000001',
  },
  {
    actorId: 'ada',
    actorName: 'Ada',
    action: 'fleet.version.select',
    targetType: 'fleet',
    targetId: 'edge',
    details: { version: '0.130.0' },
  },
  { actorId: 'dora', actorName: 'Dora Okafor', action: 'auth.login', targetType: 'user' },
];

/**
 * The audit log, the newest first.
 * @returns {AuditEvent[]}
 */
export function fakeAudit() {
  /** @type {AuditEvent[]} */
  const log = DONE.map((event, index) => ({
    ...event,
    id: 40 - index,
    time: ago((index + 1) * 7 * MINUTE),
    actorType: 'user',
    result: 'success',
  }));
  return [
    {
      id: 41,
      time: ago(MINUTE),
      actorType: 'token',
      actorId: 'deploy',
      actorName: 'deploy',
      action: 'rollout.approve',
      targetType: 'rollout',
      targetId: ROLLOUT,
      targetName: 'edge-eu',
      result: 'failure',
      details: {
        code: 'forbidden',
        error: 'you chose the version, so the policy requires another person',
      },
    },
    ...log,
  ];
}

/** @param {AuditEvent[]} log @param {URLSearchParams} query */
export function auditPage(log, query) {
  /** @param {string} name @param {string | undefined} value */
  const fits = (name, value) => {
    const wanted = query.get(name);
    if (wanted === null) return true;
    return wanted.endsWith('*')
      ? (value ?? '').toLowerCase().startsWith(wanted.slice(0, -1).toLowerCase())
      : value === wanted;
  };
  const items = log.filter(
    (event) =>
      fits('actor', event.actorName) &&
      fits('action', event.action) &&
      fits('result', event.result) &&
      fits('targetId', event.targetId) &&
      fits('fleet', event.targetName ?? event.targetId) &&
      event.id > Number(query.get('newerThan') ?? 0) &&
      event.id < (Number(query.get('after') ?? 0) || Number.MAX_SAFE_INTEGER),
  );
  const limit = Number(query.get('limit') ?? 50);
  const offset = Number(query.get('offset') ?? 0);
  return { items: items.slice(offset, offset + limit), total: items.length, limit, offset };
}
