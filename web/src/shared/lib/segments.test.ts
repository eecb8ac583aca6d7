import { expect, it } from 'vitest';
import { historyOf, PRODUCTION, STAGING } from '../../../test-support/fake-api/history.mjs';
import type { HistoryReason, RevisionStatus } from '../api/types';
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

function syncOf(change: Partial<RevisionStatus>) {
  const revision = { ...historyOf('edge').revisionStatus, ...change };
  return syncSegments(inSync(9), [{ syncStates: inSync(9), revision }]).map(({ tone }) => tone);
}

it('casts no doubt on the other agents when one host rejects its configuration', () => {
  const reason: HistoryReason = {
    code: 'not_applied',
    text: '',
    details: [],
    hosts: [],
    actions: [],
  };
  expect(syncOf({ well: false, upToDate: false, reason })).toEqual(['ok']);
});

it.each([
  ['git_unreadable', 'unknown'],
  ['restore_hold', 'unknown'],
  ['export_stopped', 'ok'],
] as const)('with the warning %s, shows agents in sync as %s', (code, tone) => {
  expect(syncOf({ warnings: [{ code, title: '', text: '', details: [] }] })).toEqual([tone]);
});

it('does not count the changed agents of a rollout as lacking its commit', () => {
  const reason: HistoryReason = { code: 'approval', text: '', details: [], hosts: [], actions: [] };
  expect(syncOf({ well: false, upToDate: false, commitsBehind: 1, reason })).toEqual([
    'progressing',
  ]);
});
