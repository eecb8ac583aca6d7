import { screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { renderPage } from '../../../test-support/render';
import type { CommitSummary } from '../api/types';
import { CommitList } from './CommitList';

const COMMIT: CommitSummary = {
  sha: 'a1b2c3d4',
  subject: 'Rotate the key',
  message: 'Rotate the key',
  author: '',
  time: '2026-01-01T00:00:00Z',
  syncedAt: '2026-01-01T00:00:00Z',
  result: 'applied',
  active: false,
  changedObjects: [],
  fleets: [],
  errors: 0,
  warnings: 7,
};

it("shows the results of a commit's rollouts, and no regression as completed", () => {
  const rolloutResults: CommitSummary['rolloutResults'] = [
    { status: 'paused', regression: false, rollouts: 2 },
    { status: 'completed', regression: true, rollouts: 1 },
  ];
  renderPage(<CommitList commits={[{ ...COMMIT, rolloutResults }]} />, '/');
  screen.getByText('2 rollouts paused');
  screen.getByText('Regression after 1 rollout');
  expect(screen.queryByText(/completed/)).toBeNull();
});

it.each([
  [0, '7 old warnings', undefined],
  [1, '1 new warning', 'attention'],
])('with %i new warnings says "%s"', (newWarnings, text, tone) => {
  renderPage(<CommitList commits={[{ ...COMMIT, newWarnings }]} />, '/');
  expect(screen.getByText(text).closest<HTMLElement>('[data-tone]')?.dataset.tone).toBe(tone);
});

it.each<[Partial<CommitSummary>, string]>([
  [{ active: true }, 'Active revision'],
  [{ result: 'invalid', shippedWith: '9f8e7d6c' }, 'Shipped with 9f8e7d6'],
  [
    { result: 'invalid', blockedBy: { text: 'a file of payments is invalid', files: [] } },
    'A file of payments is invalid',
  ],
  [
    {
      commits: [
        {
          sha: '9f8e7d6c',
          subject: 'Filter noise',
          author: 'Web',
          revision: COMMIT.sha,
          fleets: [],
        },
      ],
    },
    'Filter noise',
  ],
])('for %o says "%s", without green', (commit, text) => {
  renderPage(<CommitList commits={[{ ...COMMIT, ...commit }]} />, '/');
  screen.getByText(text);
  expect(document.querySelector('[data-tone=ok]')).toBeNull();
});
