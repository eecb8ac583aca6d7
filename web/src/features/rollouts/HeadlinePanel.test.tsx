import { render } from '@testing-library/react';
import { expect, it } from 'vitest';
import type { RolloutSummary } from '../../shared/api/types';
import { headlineOf } from '../../shared/lib/rollouts';
import { HeadlinePanel } from './HeadlinePanel';

const text = 'somebody has to merge https://git.example/o/r/pull/1';

function links(code: string) {
  const rollout = { status: 'running', counts: { total: 1 }, waiting: { code, text, next: '' } };
  const headline = headlineOf(rollout as RolloutSummary);
  return render(
    <HeadlinePanel headline={headline}>{null}</HeadlinePanel>,
  ).container.querySelectorAll('a[href="https://git.example/o/r/pull/1"]').length;
}

it('leads to the request that somebody has to merge, and to no address of others', () => {
  expect(links('merge')).toBe(1);
  expect(links('check')).toBe(0);
});

function paused(waveStatus: string) {
  const rollout = {
    kind: 'config',
    status: 'paused',
    counts: {
      total: 5,
      pending: 0,
      waitingWindow: 0,
      inProgress: 0,
      succeeded: 1,
      failed: 2,
      skipped: 2,
      rolledBack: 0,
    },
    waves: [{ status: waveStatus }],
    failures: { agents: 2, mostCommonError: 'unknown exporter type <b>otpl</b>' },
    waiting: {
      code: 'operator',
      text: '2 of 3 agents in wave 2 ("all") failed',
      next: 'an operator resumes',
    },
  };
  const headline = headlineOf(rollout as unknown as RolloutSummary);
  return render(<HeadlinePanel headline={headline}>{null}</HeadlinePanel>).container
    .firstElementChild;
}

it('names the error and the counts of a rollout that failures have paused', () => {
  const banner = paused('failed');
  expect(banner?.getAttribute('data-tone')).toBe('failed');
  expect(banner?.textContent).toContain('Most common error: unknown exporter type <b>otpl</b>');
  expect(banner?.textContent).toContain('1 succeeded, 2 failed, 2 skipped');
});

it('shows no failure when an operator has paused the rollout', () => {
  const banner = paused('running');
  expect(banner?.getAttribute('data-tone')).toBe('attention');
});
