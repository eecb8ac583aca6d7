import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { renderPage } from '../../../test-support/render';
import { get } from '../../shared/api/client';
import { rememberCsrfToken } from '../../shared/api/session';
import SessionsPage from './SessionsPage';
import UsersPage from './UsersPage';

describe('people', () => {
  it('gives somebody another role and keeps somebody out', async () => {
    const api = await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    renderPage(<UsersPage />, '/users');
    fireEvent.click(await screen.findByRole('button', { name: 'Edit Dora Okafor' }));
    const dialog = await screen.findByRole('dialog', { name: 'Dora Okafor' });
    fireEvent.change(within(dialog).getByLabelText('Role'), { target: { value: 'admin' } });
    fireEvent.click(within(dialog).getByLabelText(/^Disabled/));
    fireEvent.click(within(dialog).getByRole('button', { name: 'Save' }));
    await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
    expect(api.requests).toContain('PATCH /users/dora');
    expect(api.bodies).toContainEqual({ role: 'admin', disabled: true });
  });

  it.each([
    ['edge, gateways', false, { sees: ['edge', 'gateways'] }],
    ['edge', true, { changes: ['edge'] }],
    [' ', false, {}],
  ])('limits somebody to the fleets "%s"', async (value, readAll, fleets) => {
    const api = await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    renderPage(<UsersPage />, '/users');
    fireEvent.click(await screen.findByRole('button', { name: 'Edit Dora Okafor' }));
    fireEvent.change(await screen.findByLabelText('Role'), { target: { value: 'operator' } });
    fireEvent.change(screen.getByLabelText(/^Limit to fleets/), { target: { value } });
    if (readAll) fireEvent.click(screen.getByLabelText('Can also view all other fleets'));
    fireEvent.click(screen.getByRole('button', { name: 'Save' }));
    await waitFor(() =>
      expect(api.bodies).toContainEqual({ role: 'operator', fleets, disabled: false }),
    );
  });

  it('opens the history of one person', async () => {
    const api = await startApi();
    renderPage(<UsersPage />, '/users');
    fireEvent.click(await screen.findByRole('button', { name: 'History of Dora Okafor' }));
    await screen.findByRole('link', { name: 'Open in the audit log' });
    await waitFor(() =>
      expect(api.requests).toContain('GET /audit?targetType=user&targetId=dora&limit=20'),
    );
  });

  it('says why the last administrator stays', async () => {
    await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    renderPage(<UsersPage />, '/users');
    fireEvent.click(await screen.findByRole('button', { name: 'Edit admin' }));
    fireEvent.click(await screen.findByLabelText(/^Disabled/));
    fireEvent.click(screen.getByRole('button', { name: 'Save' }));
    await screen.findByText('the last one');
  });

  it('signs another browser out, and not the one that asks', async () => {
    const api = await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    renderPage(<SessionsPage />, '/sessions');
    await screen.findByText('This browser');
    const [first] = await screen.findAllByRole('button', { name: /^Sign out Dora Okafor/ });
    if (!first) throw new Error('no session');
    fireEvent.click(first);
    await waitFor(() => expect(api.requests).toContain('DELETE /sessions/dora-0'));
  });
});
