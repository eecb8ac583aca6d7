import { fireEvent, screen, waitFor } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { renderPage } from '../../../test-support/render';
import { get } from '../../shared/api/client';
import { rememberCsrfToken } from '../../shared/api/session';
import RolloutsPage from './RolloutsPage';

const rows = () => screen.getAllByRole('link').filter((link) => 'row' in link.dataset);

describe('the list of rollouts', () => {
  it('separates what is under way, what needs an approval and what is over', async () => {
    await startApi();
    const { unmount } = renderPage(<RolloutsPage />, '/rollouts');
    await screen.findByText('5 active rollouts');
    expect(rows().map((row) => row.textContent)).toEqual([
      'edge',
      'gateways',
      'kubernetes-nodes',
      'sandbox',
      'windows-hosts',
    ]);
    unmount();
    const approval = renderPage(<RolloutsPage />, '/rollouts?tab=approval');
    await screen.findByRole('link', { name: 'edge' });
    expect(rows()).toHaveLength(1);
    approval.unmount();
    renderPage(<RolloutsPage />, '/rollouts?tab=history');
    await screen.findByRole('link', { name: 'windows-hosts' });
    expect(rows()).toHaveLength(1);
  });

  it('has the history of one fleet', async () => {
    const api = await startApi();
    renderPage(<RolloutsPage />, '/rollouts?tab=history&fleet=windows-hosts');
    await screen.findByRole('heading', { name: 'History of windows-hosts' });
    expect(api.requests.some((request) => request.includes('fleet=windows-hosts'))).toBe(true);
  });

  it('approves in the row', async () => {
    const api = await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    renderPage(<RolloutsPage />, '/rollouts');
    const button = await screen.findByRole('button', { name: 'Approve edge' });
    await waitFor(() => expect(button.getAttribute('aria-disabled')).toBeNull());
    fireEvent.click(button);
    fireEvent.click(await screen.findByRole('button', { name: 'Approve for 58 agents' }));
    await waitFor(() =>
      expect(api.requests.some((request) => request.endsWith('/actions/approve'))).toBe(true),
    );
    await waitFor(() => expect(screen.queryByRole('button', { name: 'Approve edge' })).toBeNull());
  });

  it('tells a viewer why they cannot approve', async () => {
    await startApi({ user: 'viewer' });
    renderPage(<RolloutsPage />, '/rollouts');
    await screen.findByText("Your role doesn't include rollouts:operate.");
  });

  it('says that no rollout is coming because Git was refused', async () => {
    const api = await startApi({ scenario: 'fresh' });
    const stats = await get('/stats/overview');
    const body = { ...stats, gitops: { ...stats.gitops, state: 'error' } };
    api.override('/stats/overview', { status: 200, body });
    renderPage(<RolloutsPage />, '/rollouts');
    await screen.findByText('The last sync with Git failed, so no change is on its way.');
    screen.getByRole('link', { name: 'Open GitOps' });
  });

  it('says that nothing is under way, and shows an error', async () => {
    const api = await startApi({ scenario: 'fresh' });
    const { unmount } = renderPage(<RolloutsPage />, '/rollouts');
    await screen.findByText('No active rollouts');
    unmount();
    api.override('/rollouts', { status: 500 });
    renderPage(<RolloutsPage />, '/rollouts');
    await screen.findByRole('alert');
  });
});
