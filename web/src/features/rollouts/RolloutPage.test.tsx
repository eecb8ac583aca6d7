import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { usableButton } from '../../../test-support/buttons';
import { currentAddress, renderPage } from '../../../test-support/render';
import { get } from '../../shared/api/client';
import { rememberCsrfToken } from '../../shared/api/session';
import RolloutPage from './RolloutPage';

const APPROVAL = '0199d3a0-0000-7000-8000-000000000001';
const RUNNING = '0199d3a0-0000-7000-8000-000000000002';
const PAUSED = '0199d3a0-0000-7000-8000-000000000003';
const COMPLETED = '0199d3a0-0000-7000-8000-000000000004';
const CHECKING = '0199d3a0-0000-7000-8000-000000000005';
const CHECK_FAILED = '0199d3a0-0000-7000-8000-000000000006';

function show(id: string, search = '') {
  renderPage(<RolloutPage />, `/rollouts/${id}${search}`, '/rollouts/:id');
}

async function signIn() {
  rememberCsrfToken((await get('/auth/me')).csrfToken);
}

describe('the page of a rollout', () => {
  it('says what blocks it, what is next, and how many failures a wave bears', async () => {
    await startApi();
    show(PAUSED);
    await screen.findByText('3 of 4 agents in wave 1 ("canary") failed; the policy stops at 3');
    screen.getByText('Should the rollout continue?');
    screen.getByText('3 of 2 allowed failures');
    screen.getByText('requires approval');
  });

  it('shows for what telemetry a wave waits, as a chart and as a table', async () => {
    await startApi();
    show(CHECKING);
    const checks = within(await screen.findByRole('list', { name: 'Checks for wave canary' }));
    screen.getByText('Waiting for refused: 2 of 3 passes');
    checks.getByText(/^2 of 3 passes, next in \d+ s$/);
    checks.getByRole('img', { name: 'refused: limit 0.1, 0.04 before the wave, 0.05 now' });
    const values = within(checks.getByRole('region', { name: 'Values of refused', hidden: true }));
    expect(values.getAllByRole('row', { hidden: true })).toHaveLength(6);
    values.getByText('No response');
    screen.getByText('then checks: refused, exporter-failures');
  });

  it('begins with the check that stopped it', async () => {
    await startApi();
    show(CHECK_FAILED);
    const title = 'Check volume in wave 1 ("canary") failed: ratio 0.49 is not >= 0.8';
    await screen.findByText(title);
    screen.getByText('Check failed');
    const checks = within(screen.getByRole('list', { name: 'Checks for wave canary' }));
    expect(checks.getAllByRole('heading')[0]?.textContent).toBe('volume');
  });

  it('gives the signed evidence as a file', async () => {
    await startApi();
    show(COMPLETED);
    const link = await screen.findByRole('link', { name: 'Download signed report' });
    expect(link.getAttribute('href')).toContain(`api/v1/rollouts/${COMPLETED}/evidence`);
    expect(link.hasAttribute('download')).toBe(true);
  });

  it('says when it is over', async () => {
    await startApi();
    show(RUNNING);
    const end = await screen.findByText(/at the earliest/);
    expect(end.textContent).toMatch(
      /^Finishes in 7 min at the earliest, in 1 h \d+ min at the latest/,
    );
  });

  it('approves with a comment, after it showed for how many hosts', async () => {
    const api = await startApi();
    await signIn();
    show(APPROVAL);
    fireEvent.click(await usableButton('Approve'));
    await screen.findAllByText('1 added, 1 removed');
    await screen.findByText('edge-101, edge-102, edge-103, edge-104, edge-105 and 53 more');
    fireEvent.change(screen.getByLabelText(/^Reason/), { target: { value: 'canary is fine' } });
    fireEvent.click(screen.getByRole('button', { name: 'Approve for 58 agents' }));
    await waitFor(() =>
      expect(api.bodies).toContainEqual({
        reason: 'canary is fine',
        expectedStatus: 'waiting_approval',
        wave: 1,
      }),
    );
    await screen.findByText('Running: 6 of 64 agents done');
  });

  it('pauses at once and asks before it aborts', async () => {
    const api = await startApi();
    await signIn();
    show(RUNNING);
    fireEvent.click(await usableButton('Pause'));
    await usableButton('Resume');
    expect(api.requests).toContain(`POST /rollouts/${RUNNING}/actions/pause`);
    fireEvent.click(screen.getByRole('button', { name: 'Abort', hidden: true }));
    const dialog = within(screen.getByRole('dialog', { name: 'Abort: gateways' }));
    dialog.getByText(/^8 agents won't get the change/);
    expect(api.requests).not.toContain(`POST /rollouts/${RUNNING}/actions/abort`);
    fireEvent.click(dialog.getByRole('button', { name: 'Abort' }));
    await waitFor(() => expect(api.requests).toContain(`POST /rollouts/${RUNNING}/actions/abort`));
    expect(api.bodies).toHaveLength(2);
    for (const body of api.bodies) expect(body).not.toHaveProperty('expectedStatus');
  });

  it('shows that somebody else was faster', async () => {
    const api = await startApi();
    await signIn();
    show(RUNNING);
    const button = await usableButton('Pause');
    api.override(`/rollouts/${RUNNING}/actions`, { status: 409 });
    fireEvent.click(button);
    await screen.findByRole('alert');
  });

  it('tells a viewer why nothing can be done', async () => {
    await startApi({ user: 'viewer' });
    show(APPROVAL);
    const reasons = await screen.findAllByText("Your role doesn't include rollouts:operate.");
    expect(reasons).toHaveLength(4);
  });

  it('offers no action that is not possible', async () => {
    await startApi();
    await signIn();
    show(COMPLETED);
    const state = within(await screen.findByRole('region', { name: 'State' }));
    expect(state.queryByText(/^(Pause|Resume|Abort|Approve)$/)).toBeNull();
  });

  it('lists the agents of a wave and the steps of one of them', async () => {
    await startApi();
    show(RUNNING, '?wave=0&is=progress');
    fireEvent.click(await screen.findByRole('link', { name: 'gateways-001' }));
    const dialog = within(await screen.findByRole('dialog', { name: 'gateways-001' }));
    await dialog.findByText('Bake time', { selector: 'li span' });
    expect(currentAddress()).toContain('wave=0&is=progress&target=');
    fireEvent.click(dialog.getByRole('button', { name: 'Close' }));
    expect(currentAddress()).toBe(`/rollouts/${RUNNING}?wave=0&is=progress`);
  });

  it('says that there is no such rollout, and shows an error', async () => {
    const api = await startApi();
    show('0199d3a0-0000-7000-8000-00000000ffff');
    await screen.findByText('No rollout has this ID');
    api.override('/rollouts', { status: 500 });
    show(RUNNING);
    await screen.findByRole('alert');
  });
});
