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

/** @type {import('../../src/shared/api/types').NextStep} */
export const QUESTION = {
  kind: 'question',
  text: 'is 9f8e7d6 the cause?',
  answers: [
    { kind: 'undo', when: 'it is bad', text: 'undo 9f8e7d6', fleet: STAGING, commit: BAD },
    { kind: 'accept', when: 'it is fine', text: 'accept 9f8e7d6', fleet: STAGING, commit: BAD },
  ],
};

/** @type {import('../../src/shared/api/types').NextStep} */
export const STOPPED = {
  ...QUESTION,
  answers: QUESTION.answers.map((answer) =>
    answer.kind === 'undo'
      ? { ...answer, recommended: true, consequence: 'the hosts return' }
      : answer,
  ),
  problem: {
    key: 'stopped',
    severity: 'failed',
    title: `"${BAD.subject}" failed in fleet ${STAGING}`,
    error: 'the backend answered 413',
    fleet: STAGING,
    hosts: ['k8s-node-fra-007'],
    hostCount: 1,
    commits: [BAD],
  },
};

/** @type {HistoryReason} */
const REGRESSION = {
  code: 'regression',
  text: 'exports of logs have failed since its rollout',
  details: ['the backend answered 413'],
  hosts: ['k8s-node-fra-007'],
  revision: BAD.sha,
  actions: [],
  next: QUESTION,
};

/** @type {HistoryReason} */
const HELD = {
  ...REGRESSION,
  code: 'promotion',
  text: `9f8e7d6 failed in fleet ${STAGING}`,
  details: [REGRESSION.text],
  hosts: [],
};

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
    commitState: runs || state === 'replaced' ? 'in_effect' : state,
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
    const reason = HELD;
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
        entry(URGENT, 'waiting', HELD),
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
