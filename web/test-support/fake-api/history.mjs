// The history of each fleet: a change has regressed in kubernetes-nodes, and holds two commits before windows-hosts.
import { APPLIED, ago } from './data.mjs';

/**
 * @typedef {import('../../src/shared/api/types').HistoryEntry} HistoryEntry
 * @typedef {import('../../src/shared/api/types').HistoryReason} HistoryReason
 */

export const STAGING = 'kubernetes-nodes';
export const PRODUCTION = 'windows-hosts';
export const GOOD = {
  sha: '5c4b3a29180f7e6d5c4b3a2918076f5e4d3c2b1a',
  subject: 'Add a sandbox',
  author: 'Platform',
};
export const BAD = { sha: '9f8e7d6c'.repeat(5), subject: 'Turn off compression', author: 'Web' };
export const URGENT = { sha: APPLIED, subject: 'Keep fewer host metrics', author: 'Payments' };

/** @type {HistoryReason} */
const REGRESSION = {
  code: 'regression',
  text: 'exports of logs have failed since its rollout',
  details: ['the backend answered 413'],
  hosts: ['k8s-node-fra-007'],
  actions: [
    {
      kind: 'revert',
      text: 'return the fleet to 5c4b3a2',
      fleets: [STAGING],
      fleet: STAGING,
      revision: GOOD.sha,
    },
    { kind: 'accept', text: 'accept the failure', fleets: [PRODUCTION], fleet: STAGING },
  ],
};

/** @param {string} revision @returns {HistoryReason} */
const held = (revision) => ({
  code: 'promotion',
  text: `9f8e7d6 failed in fleet ${STAGING}`,
  details: [REGRESSION.text],
  hosts: [],
  actions: [
    {
      kind: 'git_revert',
      text: `undo 9f8e7d6 "${BAD.subject}"`,
      command: `git revert --no-edit ${BAD.sha}`,
      fleets: [STAGING, PRODUCTION],
    },
    { kind: 'promote', text: 'promote it now', fleets: [PRODUCTION], fleet: PRODUCTION, revision },
  ],
});

/** @param {typeof GOOD} commit */
const titleOf = ({ sha, subject, author }) => ({
  revision: sha,
  label: sha.slice(0, 7),
  subject,
  author,
});

/** @param {typeof GOOD} commit @param {HistoryEntry['state']} state @param {HistoryReason} [reason] @returns {HistoryEntry} */
function entry(commit, state, reason) {
  const runs = state === 'running';
  return {
    title: titleOf(commit),
    commits: [commit],
    commitCount: 1,
    syncedAt: ago(3_600_000),
    state,
    well: runs && !reason,
    ran: runs || state === 'replaced',
    rolloutIds: [],
    reason: reason ?? {
      code: runs ? 'running' : 'later_commit',
      text: runs ? 'all hosts run it' : 'a later commit runs',
      details: [],
      hosts: [],
      actions: [],
    },
  };
}

/** @param {string} fleet @returns {import('../../src/shared/api/types').FleetHistoryRow} */
export function historyOf(fleet) {
  if (fleet === PRODUCTION) {
    const reason = held(BAD.sha);
    return {
      fleet,
      after: [STAGING],
      revisionStatus: {
        text: `runs 5c4b3a2; 2 commits behind, because ${reason.text}`,
        state: 'stopped',
        upToDate: false,
        well: false,
        commitsBehind: 2,
        running: titleOf(GOOD),
        reason,
      },
      items: [
        entry(URGENT, 'waiting', held(URGENT.sha)),
        entry(BAD, 'stopped', reason),
        entry(GOOD, 'running'),
      ],
    };
  }
  const reason = fleet === STAGING ? REGRESSION : undefined;
  const latest = entry(reason ? BAD : URGENT, 'running', reason);
  return {
    fleet,
    after: [],
    revisionStatus: {
      text: `runs ${latest.title.label}; ${reason?.text ?? 'up to date'}`,
      state: 'running',
      upToDate: true,
      well: !reason,
      commitsBehind: 0,
      running: latest.title,
      ...(reason && { reason }),
    },
    items: [latest, entry(GOOD, 'replaced')],
  };
}

/** @param {string[]} fleets */
export function historyOverview(fleets) {
  return { revisions: [URGENT, BAD, GOOD].map(titleOf), fleets: fleets.map(historyOf) };
}

/** @param {string} fleet @param {string | null} revision */
export function fleetHistory(fleet, revision) {
  const { revisionStatus, items } = historyOf(fleet);
  const found = items.find(({ title }) => title.revision === revision);
  return {
    fleet,
    revisionStatus,
    items,
    lookup: found && { outcome: found.ran ? 'ran' : 'blocked', reason: found.reason, entry: found },
  };
}

export function fakeFailures() {
  return [REGRESSION.text, 'memory use has tripled'].map((text, index) => ({
    id: `0000000${index}`,
    kind: 'regression',
    revision: BAD.sha,
    text,
    hosts: REGRESSION.hosts,
    foundAt: ago(600_000),
  }));
}

/** @param {URLSearchParams} query @returns {import('../../src/shared/api/types').PromotionPlan} */
export function promotionPlan(query) {
  const hotfix = query.has('only');
  const revision = query.get('only') ?? query.get('revision') ?? URGENT.sha;
  const carried = [BAD, URGENT].filter(
    (each) => each.sha === revision || (each === BAD && !hotfix),
  );
  const diff = carried
    .map((each) => (each === BAD ? '-compression: gzip\n+compression: none\n' : '-paging: {}\n'))
    .join('');
  return {
    fleet: PRODUCTION,
    planId: hotfix ? 'alone' : 'together',
    revision,
    hotfix,
    from: GOOD.sha,
    to: hotfix ? `${'0'.repeat(40)}-5c4b3a2-${revision.slice(0, 7)}` : revision,
    revisions: carried.map((each) => ({
      revision: each.sha,
      state: 'held',
      failed: each === BAD,
      message: each === BAD ? REGRESSION.text : 'it waits behind 9f8e7d6',
      commits: [each],
    })),
    staysWaiting: 2 - carried.length,
    agents: 22,
    changed: 22,
    changes: [
      {
        fromRef: 'before',
        toRef: 'after',
        agents: 22,
        exampleAgentId: 'example',
        diff,
        diffLeftOut: false,
      },
    ],
    versions: [],
    policyName: 'default',
    warnings: [],
  };
}
