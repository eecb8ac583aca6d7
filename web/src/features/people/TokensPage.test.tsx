import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { usableButton } from '../../../test-support/buttons';
import { renderPage } from '../../../test-support/render';
import { get } from '../../shared/api/client';
import { rememberCsrfToken } from '../../shared/api/session';
import { endsSoon } from '../../shared/lib/tokens';
import { labelsOf } from './NewTokenDialog';
import TokensPage from './TokensPage';

describe('tokens', () => {
  it('shows a new token once', async () => {
    const api = await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    renderPage(<TokensPage />, '/tokens');
    fireEvent.click(await usableButton('New token for enrollment'));
    const dialog = within(await screen.findByRole('dialog', { name: 'New enrollment token' }));
    fireEvent.change(dialog.getByLabelText('Name'), { target: { value: 'edge' } });
    fireEvent.change(dialog.getByLabelText('Agent labels'), {
      target: { value: 'site=berlin' },
    });
    fireEvent.click(dialog.getByRole('button', { name: 'Create token' }));
    await screen.findByText(/^myre_e{32}$/);
    expect(api.bodies).toContainEqual({ name: 'edge', labels: { site: 'berlin' } });
    fireEvent.click(screen.getByRole('button', { name: 'Done' }));
    await waitFor(() => expect(screen.queryByText(/^myre_e{32}$/)).toBeNull());
  });

  it('revokes a host credential that has no agent', async () => {
    const api = await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    renderPage(<TokensPage />, '/tokens');
    fireEvent.click(await screen.findByRole('button', { name: 'Revoke web-9' }));
    const dialog = within(await screen.findByRole('dialog', { name: 'Revoke web-9?' }));
    fireEvent.click(dialog.getByRole('button', { name: 'Revoke' }));
    await screen.findByText(/credential is no longer valid/);
    expect(api.requests).toContain('POST /host-credentials/c1/actions/revoke');
  });

  it('says what stops before it revokes', async () => {
    const api = await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    renderPage(<TokensPage />, '/tokens');
    fireEvent.click(await screen.findByRole('button', { name: 'Revoke deploy' }));
    const dialog = within(await screen.findByRole('dialog', { name: 'Revoke deploy?' }));
    expect(dialog.getByText(/^It stops working immediately/)).toBeDefined();
    await dialog.findByText(/will expire. 31 host credentials will stay valid/);
    expect(dialog.getByRole('link', { name: 'user.update' }).getAttribute('href')).toBe(
      '/audit?actor=token%3Adeploy',
    );
    fireEvent.click(dialog.getByLabelText(/^Planned rotation/));
    await dialog.findByText(/stays valid/);
    fireEvent.click(dialog.getByRole('button', { name: 'Revoke' }));
    await waitFor(() => expect(api.bodies).toContainEqual({ keepEnrollmentTokens: true }));
    expect(api.requests).toContain('POST /tokens/deploy/actions/revoke');
  });

  it('says how many agents need another token', async () => {
    await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    renderPage(<TokensPage />, '/tokens');
    expect((await screen.findByRole('link', { name: '40 agents' })).getAttribute('href')).toBe(
      '/agents?q=enrollmenttoken%3Dedge',
    );
    fireEvent.click(await screen.findByRole('button', { name: 'Revoke edge' }));
    const dialog = within(await screen.findByRole('dialog', { name: 'Revoke edge?' }));
    expect(dialog.getByText('40 agents enrolled with it and will need a new one.')).toBeDefined();
    expect(dialog.getByText('This also revokes the credentials of 31 hosts.')).toBeDefined();
  });

  it('creates the successor of a token, limited to a fleet', async () => {
    const api = await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    renderPage(<TokensPage />, '/tokens');
    await screen.findByRole('link', { name: '40 agents' });
    fireEvent.click(await usableButton('New token for enrollment'));
    const dialog = within(await screen.findByRole('dialog', { name: 'New enrollment token' }));
    fireEvent.change(dialog.getByLabelText('Name'), { target: { value: 'next' } });
    fireEvent.change(dialog.getByLabelText('Successor of'), { target: { value: 'edge' } });
    fireEvent.change(dialog.getByLabelText(/^Fleet limit/), { target: { value: 'shops' } });
    fireEvent.click(dialog.getByRole('button', { name: 'Create token' }));
    await screen.findByText(/^myre_e{32}$/);
    expect(api.bodies).toContainEqual({
      name: 'next',
      labels: {},
      fleet: 'shops',
      replaces: 'edge',
    });
  });

  it('limits a token to fleets', async () => {
    const api = await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    renderPage(<TokensPage />, '/tokens');
    fireEvent.click(await usableButton('New token for the API'));
    const dialog = within(await screen.findByRole('dialog', { name: 'New API token' }));
    fireEvent.change(dialog.getByLabelText('Name'), { target: { value: 'shops' } });
    fireEvent.change(dialog.getByLabelText(/^Limit to fleets/), {
      target: { value: 'shops-de, shops-fr' },
    });
    expect(
      await dialog.findByText(/^Not in Git: shops-de, shops-fr. Known fleets: /),
    ).toBeDefined();
    fireEvent.click(dialog.getByRole('button', { name: 'Create token' }));
    await waitFor(() =>
      expect(api.bodies).toContainEqual({
        name: 'shops',
        role: 'viewer',
        fleets: { sees: ['shops-de', 'shops-fr'] },
      }),
    );
  });

  it('warns of the end of what is in use', () => {
    const now = Date.parse('2026-01-01T00:00:00Z');
    const soon = { expiresAt: '2026-01-10T00:00:00Z', lastUsedAt: '2025-12-31T00:00:00Z' };
    expect(endsSoon(soon, now)).toBe(true);
    expect(endsSoon({ ...soon, revokedAt: '2025-12-31T00:00:00Z' }, now)).toBe(false);
    expect(endsSoon({ expiresAt: soon.expiresAt }, now)).toBe(false);
    expect(endsSoon({ ...soon, expiresAt: '2026-02-10T00:00:00Z' }, now)).toBe(false);
    expect(labelsOf('site=berlin, rack = 7,')).toEqual({ site: 'berlin', rack: '7' });
    expect(labelsOf('site=New York rack=7')).toEqual({ site: 'New York', rack: '7' });
  });
});
