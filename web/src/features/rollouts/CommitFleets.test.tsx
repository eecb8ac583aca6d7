import { fireEvent, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { usableButton } from '../../../test-support/buttons';
import {
  BAD,
  PRODUCTION,
  QUESTION,
  STAGING,
  STOPPED,
  URGENT,
} from '../../../test-support/fake-api/history.mjs';
import { renderPage } from '../../../test-support/render';
import { get } from '../../shared/api/client';
import type { CommitDetail, CommitFleetState } from '../../shared/api/types';
import CommitPage from './CommitPage';

const state = (fleetName: string, commitState: CommitFleetState['commitState']) => ({
  fleetName,
  commitState,
  commit: BAD,
  text: '',
  next: QUESTION,
});

/** The page of a commit that was synced together with a later one. */
async function show(change: (detail: CommitDetail) => Partial<CommitDetail>) {
  const api = await startApi();
  const detail = await get('/commits/{sha}', { path: { sha: URGENT.sha } });
  const commit = { ...detail.commit, commits: [URGENT, BAD] };
  api.override('/commits', {
    status: 200,
    body: { ...detail, commit, rollouts: [], ...change(detail) },
  });
  renderPage(<CommitPage />, '/commits/9f8e7d6', '/commits/:sha');
  await screen.findByRole('region', { name: 'Fleets' });
  api.restore();
  return api;
}

it('calls a commit in effect although its rollout was superseded, and undoes that commit', async () => {
  const api = await show(({ rollouts }) => ({
    rollouts: rollouts.slice(0, 1).map((each) => ({
      ...each,
      fleetName: PRODUCTION,
      status: 'superseded',
      commits: [URGENT, BAD].map((one) => ({ ...one, revision: URGENT.sha, fleets: [PRODUCTION] })),
    })),
    fleetStates: [
      {
        ...state(PRODUCTION, 'in_effect'),
        next: { kind: 'wait', text: 'nothing to do', answers: [] },
      },
    ],
  }));
  screen.getByText('In effect');
  screen.getByText('The diff includes 1 other commit');
  expect(screen.queryByText(/Superseded|Accept|Promote…/)).toBeNull();
  fireEvent.click(await usableButton('Undo…'));
  await screen.findAllByText('Loses 2 commits');
  expect(api.requests).toContain(`GET /commits/${BAD.sha}/undo-plan`);
});

it('asks the question of two fleets once, and links no fleet that the user cannot see', async () => {
  await show(() => ({
    stages: [{ stage: 1, fleetName: 'hidden', visible: false, after: [], state: 'failed' }],
    fleetStates: [state(STAGING, 'in_effect'), state(PRODUCTION, 'stopped')],
  }));
  expect(screen.getAllByText('Is 9f8e7d6 the cause?')).toHaveLength(1);
  expect(screen.getByLabelText(STAGING).querySelector('[data-tone=ok]')).toBeNull();
  expect(screen.getAllByText('Undo…')).toHaveLength(1);
  const hidden = within(screen.getByRole('region', { name: 'hidden' }));
  hidden.getByText('Failed');
  expect(hidden.queryByRole('link')).toBeNull();
});

it('offers no action on a commit that is undone everywhere', async () => {
  const next = { kind: 'wait' as const, text: 'nothing to do', answers: [] };
  await show(({ commit }) => ({
    commit: {
      ...commit,
      fleets: [STAGING],
      commits: [URGENT, BAD].map((one) => ({ ...one, revision: URGENT.sha, fleets: [STAGING] })),
    },
    fleetStates: [{ ...state(STAGING, 'undone'), next }],
  }));
  expect(screen.queryByText(/…$/)).toBeNull();
});

it.each([
  ['Undo…', [STAGING, PRODUCTION]],
  ['Promote…', [PRODUCTION]],
])("lists no fleet of the sync's other commit, and %s offers %j", async (button, offered) => {
  const stage = { stage: 1, visible: true, after: [] };
  await show(({ commit }) => ({
    commit: {
      ...commit,
      fleets: ['shop', STAGING, PRODUCTION],
      commits: [
        { ...URGENT, revision: URGENT.sha, fleets: ['shop'] },
        { ...BAD, revision: URGENT.sha, fleets: [STAGING, PRODUCTION] },
      ],
    },
    stages: [
      { ...stage, fleetName: 'shop', state: 'held' },
      { ...stage, fleetName: STAGING, state: 'failed' },
      { ...stage, fleetName: PRODUCTION, state: 'held' },
    ],
    fleetStates: [],
  }));
  expect(screen.queryByText('shop')).toBeNull();
  fireEvent.click(await usableButton(button));
  const { options } = screen.getByLabelText<HTMLSelectElement>('Fleet');
  expect([...options].map(({ value }) => value)).toEqual(['', ...offered]);
});

it.each([
  ['its undo is recommended', STOPPED.answers, false],
  ['the server recommends nothing', QUESTION.answers, true],
])('offers Promote for a paused commit, or not, if %s', async (_, answers, isOffered) => {
  const problem = STOPPED.problem && { ...STOPPED.problem, severity: 'attention' as const };
  await show(({ commit }) => ({
    commit: {
      ...commit,
      commits: [URGENT, BAD].map((one) => ({
        ...one,
        revision: URGENT.sha,
        fleets: [STAGING, PRODUCTION],
      })),
    },
    stages: [{ stage: 2, visible: true, after: [STAGING], fleetName: PRODUCTION, state: 'held' }],
    fleetStates: [
      { ...state(STAGING, 'stopped'), next: { ...QUESTION, answers, ...(problem && { problem }) } },
    ],
  }));
  expect(screen.queryByText('Promote…') !== null).toBe(isOffered);
});

it('shows the next step of a blocked commit, and no action on it', async () => {
  const api = await startApi();
  const detail = await get('/commits/{sha}', { path: { sha: URGENT.sha } });
  const commit = {
    ...detail.commit,
    result: 'invalid',
    fleets: ['failing', STAGING],
    blockedBy: { text: 'a file is invalid', files: [] },
  };
  const fleets = [PRODUCTION, STAGING].map((fleet) => ({
    fleet,
    revisionStatus: {
      reason: { code: 'rejected', next: { kind: 'wait', text: `step of ${fleet}`, answers: [] } },
    },
  }));
  api.override('/commits', {
    status: 200,
    body: { ...detail, commit, rollouts: [], fleetStates: [] },
  });
  const next = { kind: 'question', text: 'is it bad?', answers: [{ kind: 'undo' }] };
  const failing = { fleet: 'failing', revisionStatus: { reason: { code: 'rejected', next } } };
  api.override('/fleet-history', { status: 200, body: { fleets: [failing, ...fleets] } });
  renderPage(<CommitPage />, '/commits/a1b2c3d', '/commits/:sha');
  await screen.findByText(`Next: step of ${STAGING}`);
  expect(screen.queryByText('Undo…')).toBeNull();
});
