import { expect, it } from 'vitest';
import { historyOf, PRODUCTION, STAGING } from '../../../test-support/fake-api/history.mjs';
import { healthSegments, syncSegments } from './segments';

const inSync = (count: number) => [{ value: 'in_sync', count }];

it('shows only the agents of fleets that are well as green', () => {
  const fleets = ['edge', PRODUCTION, PRODUCTION, STAGING].map((name) => ({
    syncStates: inSync(3),
    revision: historyOf(name).revisionStatus,
  }));
  expect(syncSegments(inSync(12), fleets).map(({ tone, count }) => `${count} ${tone}`)).toEqual([
    '3 ok',
    '6 waiting',
    '3 failed',
  ]);
});

it.each([
  [0, '3 Dropping data'],
  [2, '1 Dropping data,2 Queueing data'],
  [5, '3 Queueing data'],
])('with %i agents queueing shows %s', (queued, text) => {
  const segments = healthSegments([{ value: 'dropping_data', count: 3 }], queued);
  expect(segments.map(({ word, count }) => `${count} ${word}`).join()).toBe(text);
});
