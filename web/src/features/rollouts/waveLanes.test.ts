import { expect, it } from 'vitest';
import { fakeRollouts } from '../../../test-support/fake-api/rollouts.mjs';
import type { Rollout } from '../../shared/api/types';
import { lanesOf } from './waveLanes';

const at = (minute: number) => new Date(minute * 60_000).toISOString();

function rollout(second: Partial<Rollout['waves'][number]>): Rollout {
  const found = fakeRollouts()[0]?.rollout;
  const [canary, all] = found?.waves ?? [];
  if (!found || !canary || !all) throw new Error('no rollout with two waves');
  return {
    ...found,
    createdAt: at(0),
    waves: [
      { ...canary, requireApproval: false, startedAt: at(0), finishedAt: at(10) },
      { ...all, requireApproval: true, ...second },
    ],
  };
}

it('showsHowLongAWaveWaitsForAPerson', () => {
  const [first, second] = lanesOf(rollout({ status: 'waiting_approval' }), 40 * 60_000);
  expect(first?.stretches).toEqual([{ kind: 'running', from: 0, to: 0.25, text: 'took 10 min' }]);
  expect(second?.stretches).toEqual([
    { kind: 'approval', from: 0.25, to: 1, text: 'waited for approval 30 min' },
  ]);
});

it('showsAWaveThatRunsUntilNow', () => {
  const [, second] = lanesOf(rollout({ status: 'running', startedAt: at(20) }), 40 * 60_000);
  expect(second?.stretches.map(({ kind, to }) => [kind, to])).toEqual([
    ['approval', 0.5],
    ['running', 1],
  ]);
});

it('doesNotCallTheWaveOfAPausedRolloutRunning', () => {
  const open = rollout({ status: 'running', startedAt: at(20) });
  const [, second] = lanesOf({ ...open, status: 'paused' }, 40 * 60_000);
  expect(second?.stretches[1]?.text).toBe('unfinished after 20 min');
});

it('leavesAWaveEmptyThatDidNotBegin', () => {
  expect(lanesOf(rollout({ status: 'pending' }), 40 * 60_000)[1]?.stretches).toEqual([]);
});
