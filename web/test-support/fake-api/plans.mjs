// The plans of the actions on the commits and fleets of history.mjs.
import { BAD, GOOD, PRODUCTION, STAGING, URGENT } from './history.mjs';

/**
 * @typedef {import('../../src/shared/api/types').ActionPlan} ActionPlan
 * @typedef {import('../../src/shared/api/types').CommitActionPlan} CommitActionPlan
 */

/** @param {string} fleet @param {'loses' | 'gains'} verb @returns {ActionPlan} */
export function actionPlan(fleet, verb, undone = false) {
  const [from, to] = verb === 'loses' ? ['none', 'gzip'] : ['gzip', 'none'];
  const diff = `-compression: ${from}\n+compression: ${to}\n`;
  return {
    fleet,
    planId: `plan of ${fleet}`,
    summary: `fleet ${fleet} ${verb} 9f8e7d6 and a1b2c3d`,
    loses: [],
    gains: [],
    [verb]: [
      { ...BAD, undone },
      { ...URGENT, undone: false },
    ],
    commitsKnown: true,
    agents: 22,
    changed: 22,
    changes: [
      { fromRef: from, toRef: to, agents: 22, exampleAgentId: 'example', diff, diffLeftOut: false },
    ],
    delays: ['wave 2 needs an approval'],
    warnings: ['one agent is offline'],
    lostMasks: [],
    lostRequired: [],
  };
}

/** @param {string} verb @param {string[]} named @returns {CommitActionPlan} */
export function commitPlan(verb, named) {
  const fleets = named.length > 0 ? named : [STAGING, PRODUCTION];
  return {
    commit: BAD,
    planId: `${verb} ${fleets}`,
    summary: `${verb} 9f8e7d6`,
    otherFleets: 2 - fleets.length,
    needsConsent: false,
    fleets: fleets.map((fleet) => {
      if (verb === 'accept') {
        const summary = `accepts 1 finding, also accepted in ${PRODUCTION}`;
        return {
          fleet,
          method: 'accept',
          summary,
          failures: ['filter/debug passes 60% of logs; the matching declaration is {factor: 0.6}'],
          laterFleets: [PRODUCTION],
        };
      }
      const plan = actionPlan(fleet, verb === 'undo' ? 'loses' : 'gains');
      const method = verb === 'undo' ? 'revert' : 'promotion';
      return { fleet, method, summary: plan.summary, plan, failures: [], laterFleets: [] };
    }),
    ...(verb === 'undo' && {
      gitRevert: {
        text: 'revert 9f8e7d6 in Git, and push',
        command: `git revert --no-edit ${BAD.sha}`,
        commits: [{ ...BAD, revision: BAD.sha, fleets }],
        fleets,
        warnings: [],
      },
    }),
  };
}

/** @param {string} fleet */
export function revertPlan(fleet) {
  return {
    to: GOOD.sha,
    revisions: [{ commit: GOOD, replacedBy: { ...BAD, message: BAD.subject } }],
    hasApprovals: true,
    plan: actionPlan(fleet, 'loses'),
  };
}

/** @param {string} fleet */
export function promotionPlan(fleet) {
  const plan = actionPlan(fleet, 'gains');
  return {
    planId: plan.planId,
    revisions: [
      { revision: BAD.sha, failed: true, message: `it is failing in fleet ${STAGING}` },
      { revision: URGENT.sha, failed: false, message: 'it is soaking' },
    ],
    versions: [],
    plan,
  };
}
