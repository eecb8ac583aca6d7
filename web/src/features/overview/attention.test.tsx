import { expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import {
  GOOD,
  PRODUCTION,
  QUESTION,
  STAGING,
  STOPPED,
} from '../../../test-support/fake-api/history.mjs';
import { get } from '../../shared/api/client';
import type { Stats } from '../../shared/api/types';
import { itemsOf, worstFirst } from './attention';

const DOWN = 'Destination backend:4318 is down for edge and gateways';

it.each([
  ['is one item', 4, 4, [`attention ${DOWN}`]],
  ['is a failure once data is lost', 4, 3, [`failed ${DOWN}`]],
  [
    'hides no agent with another fault',
    5,
    4,
    [`attention ${DOWN}`, 'failed 5 agents are dropping or queueing data'],
  ],
])('an outage %s', async (_, count, agentsQueued, expected) => {
  await startApi();
  const outage = {
    destination: 'backend:4318',
    since: '2026-01-01T00:00:00Z',
    fleets: ['edge', 'gateways'],
    agents: 4,
    agentsQueued,
    message: 'data is queued',
  };
  const stats: Stats = {
    ...(await get('/stats/overview')),
    troubles: [
      { state: 'unhealthy', droppingData: true, cause: '', count, fleets: [], agents: [] },
    ],
    // The total lags behind the outage's count.
    flow: { ...(await get('/flow')), agentsQueued: agentsQueued - 1, outages: [outage] },
  };
  const items = itemsOf(stats).filter(({ runbook }) => runbook === 'dropping-data');
  expect(items.map(({ tone, text }) => `${tone} ${text}`)).toEqual(expected);
});

it('lists a failed fleet and the fleet that it holds, with their question once', async () => {
  await startApi();
  const items = itemsOf(await get('/stats/overview')).filter(({ id }) => id.startsWith('fleet '));
  expect(items.map(({ id }) => id).sort()).toEqual([`fleet ${STAGING}`, `fleet ${PRODUCTION}`]);
  expect(items.map(({ next }) => next)).toEqual([QUESTION, undefined]);
});

it('makes one item of a problem, its rollout, its agents and the fleet that waits', async () => {
  await startApi();
  const stats = await get('/stats/overview');
  const paused = stats.activeRollouts.filter(({ status }) => status === 'paused').slice(0, 1);
  const approvals = stats.activeRollouts.filter(({ status }) => status === 'waiting_approval');
  const next = { ...STOPPED, problem: { ...STOPPED.problem, rolloutId: paused[0]?.id } };
  const status = { reason: { next } };
  const items = itemsOf({
    ...stats,
    facets: { ...stats.facets, states: [] },
    gitopsStatus: { ...stats.gitopsStatus, issues: [], message: '' },
    activeRollouts: [...approvals, ...paused],
    troubles: stats.troubles.map((each) => ({ ...each, problemKey: 'stopped' })),
    revisionStatuses: { [PRODUCTION]: status, [STAGING]: status },
  } as unknown as Stats);
  expect(worstFirst(items.toReversed())).toMatchObject([
    { text: STOPPED.problem?.title, to: `/rollouts/${paused[0]?.id}`, waiting: [PRODUCTION] },
    { text: 'Rollout of edge: awaiting approval' },
  ]);
});

/** The items of a server whose only troubles are in these statuses. */
async function itemsOfFleets(revisionStatuses: Record<string, object>) {
  await startApi();
  const stats = await get('/stats/overview');
  return itemsOf({
    facets: { ...stats.facets, states: [] },
    gitopsStatus: { ...stats.gitopsStatus, issues: [], message: '' },
    activeRollouts: [],
    troubles: [],
    revisionStatuses,
  } as unknown as Stats);
}

function stoppedIn(fleet: string, problem: object = {}) {
  return {
    reason: {
      next: { ...STOPPED, problem: { ...STOPPED.problem, key: fleet, fleet, ...problem } },
    },
  };
}

it('makes one item of a commit that fails in several fleets, and keeps other commits apart', async () => {
  const items = await itemsOfFleets({
    a: stoppedIn('c'),
    b: stoppedIn('b'),
    c: stoppedIn('c'),
    d: stoppedIn('d', { commits: [GOOD] }),
  });
  expect(items.map(({ to, alsoIn, waiting }) => [to, alsoIn, waiting])).toEqual([
    ['/fleets/b', ['c'], ['a']],
    ['/fleets/d', undefined, undefined],
  ]);
});

const missingMasking = [{ kind: 'lost', message: 'logs: mask does not find cards' }];

it('names a mask that a waiting fleet lacks in the item of the cause, which becomes a failure', async () => {
  const paused = stoppedIn(STAGING, { severity: 'attention' });
  expect(
    await itemsOfFleets({ [STAGING]: paused, [PRODUCTION]: { ...paused, missingMasking } }),
  ).toMatchObject([{ tone: 'failed', missingMasking: { [PRODUCTION]: missingMasking } }]);
});

it('lists a fleet that lacks a mask although its next step is to wait', async () => {
  const reason = { text: 'it is pinned', next: { kind: 'wait', text: 'wait', answers: [] } };
  expect(
    await itemsOfFleets({ edge: { state: 'waiting', commitsBehind: 1, reason, missingMasking } }),
  ).toMatchObject([{ tone: 'failed', missingMasking: { edge: missingMasking } }]);
});

it('makes one item of a stop of exports and the commit that a check blames for it', async () => {
  const warnings = [{ code: 'export_stopped', title: 'no logs exported', text: '', details: [] }];
  const next = { ...STOPPED, problem: { ...STOPPED.problem, severity: 'attention' } };
  const items = await itemsOfFleets({
    [STAGING]: { warnings, reason: { next } },
    [PRODUCTION]: { warnings },
  });
  expect(items).toMatchObject([
    { tone: 'failed', text: next.problem.title, details: `Fleet ${STAGING}: no logs exported` },
    { tone: 'failed', text: `Fleet ${PRODUCTION}: no logs exported` },
  ]);
});

it('says what is at stake when a running rollout waits for an answer', async () => {
  const details = ['web-1 already has the edit, and can lose its queue'];
  const reason = { code: 'rollout', text: 'the rollout waits', details, next: QUESTION };
  const items = await itemsOfFleets({
    [STAGING]: { reason, state: 'rolling_out', commitsBehind: 1 },
  });
  expect(items).toMatchObject([{ details: `The rollout waits: ${details[0]}` }]);
});

it('never says "All clear" while a change is held', async () => {
  const holds = [{ id: '1', text: '"Shorten order numbers", aborted by ada' }];
  expect(await itemsOfFleets({ edge: { well: true, holds } })).toMatchObject([
    { tone: 'attention', text: 'Fleet edge: a change is held', holds },
  ]);
});
