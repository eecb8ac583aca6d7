import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { usableButton } from '../../../test-support/buttons';
import { WARNING } from '../../../test-support/fake-api/commits.mjs';
import { BAD, URGENT } from '../../../test-support/fake-api/history.mjs';
import { renderPage } from '../../../test-support/render';
import { get } from '../../shared/api/client';
import { rememberCsrfToken } from '../../shared/api/session';
import { ApprovalWarnings } from './ApprovalSummary';
import CommitPage from './CommitPage';
import { EarlierWaves } from './EarlierWaves';

const WAITING = '0199d3a0-0000-7000-8000-000000000001';
const OLD = { ...WARNING, message: 'filelog is an old name', preexisting: true };
const show = (sha: string) => renderPage(<CommitPage />, `/commits/${sha}`, '/commits/:sha');

async function openDialog() {
  const api = await startApi();
  rememberCsrfToken((await get('/auth/me')).csrfToken);
  show('a1b2c3d');
  fireEvent.click(await usableButton('Approve 1 waiting wave'));
  return { api, submit: await usableButton('Approve for 58 agents in 1 fleet') };
}

it('shows warnings and earlier waves, then approves exactly the waves that it showed', async () => {
  const { api, submit } = await openDialog();
  const dialog = within(screen.getByRole('dialog'));
  dialog.getByText(/check_intervall/);
  dialog.getByText('Wave 1 ("canary")');
  expect(dialog.queryByText(/No host/)).toBeNull();
  fireEvent.click(submit);
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  expect(api.bodies).toEqual([{ reason: '', waves: [{ rolloutId: WAITING, wave: 1 }] }]);
});

it("shows the canary's result, and folds the warnings from before the commit", async () => {
  const api = await startApi();
  const detail = await get('/commits/{sha}', { path: { sha: 'a1b2c3d' } });
  api.override('/commits', { status: 200, body: { ...detail, issues: [OLD, WARNING] } });
  show('a1b2c3d');
  await screen.findByRole('list', { name: 'Earlier waves of edge' });
  const fresh = within(screen.getByRole('region', { name: 'New warnings' }));
  expect(fresh.getAllByRole('listitem')).toHaveLength(1);
  fresh.getByText(/check_intervall/);
  screen.getByText('1 warning from before this change');
  expect(screen.getByText(/old name/).closest('details')?.open).toBe(false);
});

it('counts a warning as new in an approval if it is new to any fleet', async () => {
  await startApi();
  const rollout = await get('/rollouts/{id}', { path: { id: WAITING } });
  const rollouts = [
    { ...rollout, warnings: [OLD, { ...WARNING, preexisting: true }] },
    { ...rollout, warnings: [OLD, WARNING] },
  ];
  renderPage(<ApprovalWarnings rollouts={rollouts} />, '/');
  within(screen.getByRole('region', { name: 'New warnings' })).getByText(/check_intervall/);
  screen.getByText('1 warning from before this change');
});

it('stays open and names the fleet whose approval was rejected', async () => {
  const { api, submit } = await openDialog();
  const items = [
    {
      rolloutId: WAITING,
      fleetName: 'edge',
      wave: 1,
      approved: false,
      error: 'the rollout is paused',
    },
  ];
  api.override('/commits/a1b2c3d9', { status: 200, body: { items } });
  fireEvent.click(submit);
  expect((await screen.findByRole('alert')).textContent).toBe(
    'edge: not approved, the rollout is paused',
  );
});

it('calls a wave rolled back when its agents were, after they had succeeded', async () => {
  await startApi();
  const rollout = await get('/rollouts/{id}', { path: { id: WAITING } });
  Object.assign(rollout.waves[0]?.counts ?? {}, { succeeded: 0, rolledBack: 6 });
  renderPage(<EarlierWaves rollout={rollout} />, '/');
  screen.getByText('Rolled back');
  expect(screen.queryByText('No agent succeeded')).toBeNull();
});

it('says that no host has run the change when the canary was skipped', async () => {
  await startApi();
  const rollout = await get('/rollouts/{id}', { path: { id: WAITING } });
  for (const counts of [rollout.counts, rollout.waves[0]?.counts ?? {}]) {
    Object.assign(counts, { succeeded: 0, skipped: 6, unhealthyBefore: 6 });
  }
  renderPage(<EarlierWaves rollout={rollout} />, '/');
  screen.getByText(/^No host in \S+ has run this change\.$/);
  screen.getByText('No agent succeeded');
  screen.getByText(/6 skipped \(6 unhealthy before\)/);
});

it('says why a fleet waits, and links the rollout that it waits for', async () => {
  const api = await startApi();
  const { commit } = await get('/commits/{sha}', { path: { sha: 'a1b2c3d' } });
  const why = {
    fleetName: 'web',
    reason: 'previous_rollout',
    text: 'it waits for the restart',
    rolloutId: WAITING,
  };
  api.override('/commits', {
    status: 200,
    body: {
      commit: { ...commit, fleets: ['web'] },
      issues: [],
      rollouts: [],
      withoutRollout: [why],
    },
  });
  show('a1b2c3d');
  const line = within(await screen.findByText(/it waits for the restart/));
  expect(line.getByText('Open that rollout').getAttribute('href')).toBe(`/rollouts/${WAITING}`);
});

it('says that there is no such commit, and shows an error', async () => {
  const api = await startApi();
  show('ffff');
  await screen.findByText('The sync history has no such commit');
  api.override('/commits', { status: 500 });
  show('a1b2c3d');
  await screen.findByRole('alert');
});

it('has the title of the commit in the address, and does not lead with approval after a regression', async () => {
  const api = await startApi();
  const detail = await get('/commits/{sha}', { path: { sha: URGENT.sha } });
  const [waiting] = detail.rollouts.filter(({ status }) => status === 'waiting_approval');
  const regressed = {
    ...waiting,
    id: 'regressed',
    fleetName: 'staging',
    status: 'completed',
    regression: 'logs fell',
  };
  api.override('/commits', {
    status: 200,
    body: {
      ...detail,
      commit: { ...detail.commit, commits: [URGENT, BAD] },
      rollouts: [waiting, regressed],
    },
  });
  renderPage(<CommitPage />, '/commits/9f8e7d6', '/commits/:sha');
  await screen.findByRole('heading', { level: 1, name: BAD.subject });
  screen.getByText('Regression in staging');
  expect(screen.getByRole('button', { name: /^Approve/ }).className).not.toContain('primary');
  expect(screen.getByLabelText(/^Agents in staging/).querySelector('[data-tone=ok]')).toBeNull();
});
