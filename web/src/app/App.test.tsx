import { act, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startApi } from '../../test-support/api';
import { markSignedOut } from '../shared/api/session';
import type { Stats } from '../shared/api/types';
import { App } from './App';

const address = () => `${window.location.pathname}${window.location.search}`;
const open = (path: string) => {
  window.history.replaceState(null, '', path);
  return render(<App />);
};

beforeEach(() => window.history.replaceState(null, '', '/'));
afterEach(() => window.history.replaceState(null, '', '/'));

async function signIn(password: string): Promise<void> {
  fireEvent.change(await screen.findByLabelText('Username'), { target: { value: 'admin' } });
  fireEvent.change(screen.getByLabelText('Password'), { target: { value: password } });
  fireEvent.click(screen.getByRole('button', { name: 'Sign in' }));
}

describe('the application', () => {
  it('asks people to sign in and brings them back to where they wanted to go', async () => {
    await startApi({ user: 'nobody' });
    open('/gitops?q=policy');
    await screen.findByRole('heading', { name: 'Sign in to myriarch' });
    expect(address()).toBe('/login?return=%2Fgitops%3Fq%3Dpolicy');
    await signIn('password');
    await screen.findByRole('heading', { level: 1, name: 'GitOps' });
    expect(address()).toBe('/gitops?q=policy');
  });

  it('says that the password is wrong and lets one try again', async () => {
    await startApi({ user: 'nobody' });
    open('/login');
    await signIn('wrong');
    await screen.findByText('Wrong username or password.');
    await signIn('password');
    await screen.findByRole('heading', { level: 1, name: 'Overview' });
  });

  it('moves the focus to the heading and names the tab after a change of page', async () => {
    await startApi();
    open('/');
    fireEvent.click(await screen.findByRole('link', { name: /^Fleets/ }));
    const heading = await screen.findByRole('heading', { level: 1, name: 'Fleets' });
    await waitFor(() => expect(document.activeElement).toBe(heading));
    expect(document.title).toBe('Fleets · myriarch');
  });

  it('is live, and reads again what an event made old', async () => {
    const api = await startApi();
    open('/agents?q=gw-fra-003');
    await screen.findByText('Live');
    await screen.findByText('1–1 of 1');
    const [agent] = [...api.state.agents.values()].filter(
      ({ detail }) => detail.summary.hostname === 'gw-fra-003',
    );
    if (!agent) throw new Error('no agent');
    agent.detail.summary.syncState = 'waiting';
    api.broadcast('agent.updated', { id: agent.detail.summary.id });
    await screen.findByRole('row', { name: /Waiting for rollout/ });
  });

  it('keeps the advice on a rejected search while an event reloads the list', async () => {
    const api = await startApi();
    open('/agents?q=%28gw');
    await screen.findByText('Live');
    await screen.findByText('The ( at position 1 is not closed');
    api.override('/agents', 'never');
    api.broadcast('agent.updated', { id: [...api.state.agents.keys()][0] });
    await screen.findByText('Loading the agents');
    expect(screen.getByRole('alert').textContent).toBe('The ( at position 1 is not closed');
  });

  it('stops and says so when the session ended', async () => {
    const api = await startApi();
    open('/');
    await screen.findByText('Live');
    markSignedOut();
    await screen.findByText("You're signed out.");
    await screen.findByText('Signed out');
    const before = api.requests.length;
    api.broadcast('stats.changed', {});
    const since = api.requests.slice(before);
    expect(since.filter((request) => request !== 'GET /auth/config')).toEqual([]);
  });

  it('keeps what was typed while the same person signs in again over the page', async () => {
    const api = await startApi();
    open('/agents');
    const filter = await screen.findByLabelText<HTMLInputElement>('Filter agents');
    fireEvent.change(filter, { target: { value: 'half a wo' } });
    api.sessions.clear();
    act(markSignedOut);
    await screen.findByText(/You won't lose anything on this page/);
    await signIn('password');
    await waitFor(() => expect(screen.queryByText("You're signed out.")).toBeNull());
    expect(screen.getByLabelText('Filter agents')).toBe(filter);
    expect(filter.value).toBe('half a wo');
    await screen.findByText('Live');
  });

  it('says on every page that all changes are stopped, and lets an administrator end that', async () => {
    await startApi();
    open('/');
    fireEvent.click(await screen.findByRole('button', { name: 'Stop all changes…' }));
    fireEvent.change(screen.getByLabelText(/^Reason/), { target: { value: 'incident 7' } });
    fireEvent.click(screen.getByRole('button', { name: 'Stop all changes' }));
    await screen.findByText('All changes were stopped');
    expect(screen.getByText(/by admin: incident 7/)).toBeDefined();
    fireEvent.click(screen.getByRole('link', { name: /^Fleets/ }));
    await screen.findByRole('heading', { level: 1, name: 'Fleets' });
    fireEvent.click(screen.getByRole('button', { name: 'Allow changes again' }));
    await waitFor(() => expect(screen.queryByText(/incident 7/)).toBeNull());
  });

  async function openStoppedByServer(restoreHold: boolean) {
    const api = await startApi();
    const stats = (await (await fetch('/api/v1/stats/overview')).json()) as Stats;
    const readOnly = { enabled: true, by: 'system', reason: 'restore', restoreHold };
    api.override('/stats/overview', {
      status: 200,
      body: { ...stats, server: { ...stats.server, readOnly } },
    });
    open('/');
    return api;
  }

  it('names the review during a restore hold, also as the cause of offline agents', async () => {
    await openStoppedByServer(true);
    await screen.findByText('myriarchd review-restore');
    await screen.findByText('--planned-move');
    await screen.findByText(/^After a restore, the server refuses hosts/);
    expect(screen.queryByText(/A site is cut off|Allow changes/)).toBeNull();
  });

  it('asks before it allows changes after a restore', async () => {
    const api = await openStoppedByServer(false);
    fireEvent.click(await screen.findByText('Allow changes again…'));
    await screen.findByText('myriarchd drop-old-offers');
    expect(api.bodies).toEqual([]);
    fireEvent.click(screen.getByText('Allow changes'));
    await waitFor(() => expect(api.bodies).toEqual([{ enabled: false }]));
  });

  it('goes to pages with two keys, and shows the keys', async () => {
    await startApi();
    open('/');
    await screen.findByRole('heading', { level: 1, name: 'Overview' });
    fireEvent.keyDown(document.body, { key: 'g' });
    fireEvent.keyDown(document.body, { key: 'a' });
    await screen.findByRole('heading', { level: 1, name: 'Agents' });
    fireEvent.keyDown(document.body, { key: '?' });
    const off = await screen.findByRole('radio', { name: 'Off' });
    fireEvent.click(off);
    fireEvent.click(screen.getByRole('button', { name: 'Close' }));
    fireEvent.keyDown(document.body, { key: 'g' });
    fireEvent.keyDown(document.body, { key: 'f' });
    expect(address()).toBe('/agents');
  });

  it('does not know every address', async () => {
    await startApi();
    open('/no/such/page');
    await screen.findByRole('heading', { level: 1, name: 'Page not found' });
  });
});
