import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { startApi, type TestApi } from '../../../test-support/api';
import { currentAddress, renderPage } from '../../../test-support/render';
import { get } from '../../shared/api/client';
import { rememberCsrfToken } from '../../shared/api/session';
import AgentPage from './AgentPage';

function idOf(api: TestApi, host: string): string {
  for (const [id, agent] of api.state.agents) {
    if (agent.detail.summary.hostname === host) return id;
  }
  throw new Error(`no agent ${host}`);
}

const show = (api: TestApi, host: string, search = '') =>
  renderPage(<AgentPage />, `/agents/${idOf(api, host)}${search}`, '/agents/:id');

/** Presses a button once the role of the person is known. */
async function press(name: string) {
  const button = await screen.findByRole('button', { name });
  await waitFor(() => expect(button.getAttribute('aria-disabled')).toBeNull());
  fireEvent.click(button);
}

describe('the page of an agent', () => {
  it('begins with the cause and what comes next', async () => {
    show(await startApi(), 'gw-fra-003');
    await screen.findByRole('heading', { level: 1, name: 'gw-fra-003' });
    expect(screen.getByText(/^Configuration failed: 'exporters'/)).toBeDefined();
    expect(screen.getByText(/^Fault in Git/)).toBeDefined();
  });

  it("keeps the cause and the collector's log after the supervisor rolled back", async () => {
    show(await startApi(), 'gw-fra-003');
    await screen.findByText('the supervisor applied the previous configuration');
    const log = screen.getByText(/Collector log tail: Error: 'exporters'/);
    expect(log.closest('details')?.open).toBe(false);
  });

  it('warns that a host with a shared token can register again after it is revoked', async () => {
    const api = await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    show(api, 'gw-fra-003');
    await press('More actions');
    await press('Revoke');
    const dialog = within(await screen.findByRole('dialog', { name: 'Revoke this host?' }));
    await dialog.findByText(/has the shared token edge, and can register again/);
    fireEvent.click(dialog.getByRole('button', { name: 'Revoke' }));
    await waitFor(() =>
      expect(api.requests).toContain(`POST /agents/${idOf(api, 'gw-fra-003')}/actions/revoke`),
    );
    expect(await screen.findByText('revoke requested')).toBeDefined(); // the server's message
  });

  it('decommissions a host after a warning of its shared token', async () => {
    const api = await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    show(api, 'gw-fra-003');
    await press('More actions');
    await press('Decommission');
    const dialog = within(await screen.findByRole('dialog', { name: 'Decommission this host?' }));
    await dialog.findByText(/has the shared token edge/);
    fireEvent.click(dialog.getByRole('button', { name: 'Decommission' }));
    await waitFor(() =>
      expect(api.requests).toContain(
        `POST /agents/${idOf(api, 'gw-fra-003')}/actions/decommission`,
      ),
    );
  });

  it('says which revision the agent gets, and why', async () => {
    const api = await startApi();
    for (const agent of api.state.agents.values()) {
      agent.detail.revisionChoice = { source: 'pinned', message: 'fleet gateways is pinned' };
    }
    show(api, 'gw-fra-003');
    expect(await screen.findByText('Fleet gateways is pinned.')).toBeDefined();
  });

  it('shows attributes with their source and links to agents that share them', async () => {
    show(await startApi(), 'gw-fra-003');
    const row = await screen.findByRole('row', { name: /labels\.tier/ });
    expect(within(row).getByRole('cell', { name: 'label' })).toBeDefined();
    expect(within(row).getByRole('link').getAttribute('href')).toBe(
      '/agents?attr=labels.tier%3Dgateway',
    );
  });

  it('compares the offer with the effective configuration', async () => {
    show(await startApi(), 'edge-ham-012', '?tab=config');
    await screen.findByText('1 value differs from the desired configuration.');
    expect(screen.queryByRole('columnheader')).toBeNull(); // it opens with the differences alone
    fireEvent.click(screen.getByRole('radio', { name: 'Side by side' }));
    const table = screen.getByRole('table');
    expect(within(table).getByRole('columnheader', { name: 'Desired' })).toBeDefined();
    expect(within(table).getByRole('columnheader', { name: 'Effective' })).toBeDefined();
    const changed = within(table).getByRole('row', { name: /timeout:.*5s/ });
    expect(changed.textContent).toMatch(/timeout: 5s.*timeout: 200ms/);
    expect(changed.dataset.kind).toBe('changed');
  });

  it('says what the server found out about the running configuration', async () => {
    const api = await startApi();
    const agent = api.state.agents.get(idOf(api, 'edge-ber-001'));
    if (!agent) throw new Error('no agent');
    const first = show(api, 'edge-ber-001', '?tab=config');
    await screen.findByText(/^In sync: all/);
    first.unmount();
    Object.assign(agent.detail.proof, { result: 'left_out', leftOut: ['exporters.e.k'] });
    const second = show(api, 'edge-ber-001', '?tab=config');
    await screen.findByText(/^All reported values match the desired configuration/);
    expect(screen.getByText(/1 desired value is missing from the report/)).toBeDefined();
    second.unmount();
    agent.detail.proof.result = 'unknown';
    agent.detail.agent.remoteConfig.status = 'applying';
    show(api, 'edge-ber-001', '?tab=config');
    await screen.findByText(/the agent hasn't confirmed the desired configuration/);
  });

  it('shows that others claim the identity of the agent', async () => {
    const api = await startApi();
    const agent = api.state.agents.get(idOf(api, 'edge-ber-001'));
    if (!agent) throw new Error('no agent');
    agent.detail.identityConflict = {
      at: '2026-03-01T10:00:00Z',
      count: 7,
      reason: 'another credential claims this agent',
      quarantined: true,
    };
    show(api, 'edge-ber-001');
    await screen.findByText('Quarantined');
    expect(screen.getByText(/share the supervisor's storage directory/)).toBeDefined();
  });

  it('shows only differences, and what the collector adds on demand', async () => {
    show(await startApi(), 'edge-ber-001', '?tab=config&view=diff');
    await screen.findByText('No differences');
    fireEvent.click(screen.getByRole('checkbox', { name: /lines added by the collector/ }));
    expect(screen.queryByText('No differences')).toBeNull();
    expect(screen.getAllByText(/added by the collector/).length).toBeGreaterThan(10);
  });

  it('compares what is offered with what Git declares while that waits', async () => {
    show(await startApi(), 'k8s-node-fra-002', '?tab=config');
    fireEvent.click(await screen.findByRole('radio', { name: 'Desired → Rendered' }));
    expect(currentAddress()).toMatch(/\?tab=config&pair=planned$/);
    await screen.findByText('1 value changed.');
  });

  it('shows both texts when the server returns no rows because of their size', async () => {
    const api = await startApi();
    const agent = api.state.agents.get(idOf(api, 'edge-ber-001'));
    if (!agent) throw new Error('no agent');
    agent.configs.effective = '# the reported configuration is too large to store\n';
    show(api, 'edge-ber-001', '?tab=config');
    await screen.findByText('These configurations are too large to compare here.');
    await screen.findByText(/too large to store/);
    expect(screen.getByRole('heading', { name: 'Desired' })).toBeDefined();
  });

  it('names the source of each value of the configuration', async () => {
    show(await startApi(), 'edge-ber-001', '?tab=config&view=sources');
    const row = await screen.findByRole('row', { name: /processors::batch::timeout/ });
    expect(within(row).getByText(/edge-agent, overrides base/)).toBeDefined();
    expect(within(row).getByText(/from inventory, inventory\/sites\.yaml:20/)).toBeDefined();
    expect(screen.getByText(/Settings not validated .*: receiver filelog/)).toBeDefined();
    expect(screen.getByRole('link', { name: 'Try other values' }).getAttribute('href')).toMatch(
      /^\/blueprints\/edge-agent\?agent=[0-9a-f-]{36}$/,
    );
    fireEvent.change(screen.getByLabelText('Filter values'), { target: { value: 'site' } });
    expect(screen.queryByRole('row', { name: /processors::batch/ })).toBeNull();
    expect(screen.getByText('from attribute site.name')).toBeDefined();
  });

  it('says why nothing is rendered', async () => {
    show(await startApi(), 'lab-ber-001', '?tab=config&view=sources');
    await screen.findByText('no fleet matches this agent');
  });

  it('says why there is no effective configuration', async () => {
    const api = await startApi();
    const agent = api.state.agents.get(idOf(api, 'edge-ber-001'));
    if (!agent) throw new Error('no agent');
    delete agent.detail.agent.effectiveConfigHash;
    agent.detail.capabilityNames = ['ReportsStatus'];
    show(api, 'edge-ber-001', '?tab=config');
    await screen.findByText(/doesn't have the ReportsEffectiveConfig capability/);
  });

  it('says why nothing is assigned', async () => {
    show(await startApi(), 'lab-ber-001');
    await screen.findByRole('heading', { level: 1, name: 'lab-ber-001' });
    expect(screen.getAllByText(/same priority 10/).length).toBeGreaterThan(0);
  });

  it('shows events and components', async () => {
    const api = await startApi();
    const { unmount } = show(api, 'gw-fra-003', '?tab=events');
    await screen.findByText('config_failed');
    unmount();
    show(api, 'gw-fra-003', '?tab=components');
    const receivers = await screen.findByRole('region', { name: 'Receivers' });
    expect(within(receivers).getByText('hostmetrics')).toBeDefined();
  });

  it('asks before it restarts the collector', async () => {
    const api = await startApi();
    show(api, 'gw-fra-003');
    const path = `POST /agents/${idOf(api, 'gw-fra-003')}/actions/restart`;
    await press('Restart');
    const dialog = screen.getByRole('dialog', { name: 'Restart the collector?' });
    fireEvent.click(within(dialog).getByRole('button', { name: 'Cancel' }));
    expect(api.requests).not.toContain(path);
    await press('Restart');
    fireEvent.click(
      within(screen.getByRole('dialog', { name: 'Restart the collector?' })).getByRole('button', {
        name: 'Restart',
      }),
    );
    await screen.findByText('restart requested; see the events for the result');
    expect(api.requests).toContain(path);
  });

  it('says why an action is not possible', async () => {
    const api = await startApi();
    const offline = [...api.state.agents.values()].find(
      (a) => a.detail.summary.status === 'offline',
    );
    if (!offline) throw new Error('no agent is offline');
    const page = show(api, offline.detail.summary.hostname);
    const restart = await screen.findByRole('button', { name: 'Restart' });
    await waitFor(() => expect(restart.title).toBe('The agent is offline'));
    expect(restart.getAttribute('aria-disabled')).toBe('true');
    fireEvent.click(restart);
    expect(screen.queryByRole('dialog')).toBeNull();
    page.unmount();
    show(await startApi({ user: 'viewer' }), 'gw-fra-003');
    const resync = await screen.findByRole('button', { name: 'Resync' });
    await waitFor(() => expect(resync.title).toBe("Your role doesn't include agents:operate."));
  });

  it('keeps the question open when the action is refused', async () => {
    const api = await startApi();
    const id = idOf(api, 'gw-fra-003');
    show(api, 'gw-fra-003');
    await press('Restart');
    api.override(`/agents/${id}/actions/`, {
      status: 412,
      body: { title: 'Precondition failed', status: 412, code: 'precondition_failed' },
    });
    const dialog = screen.getByRole('dialog', { name: 'Restart the collector?' });
    fireEvent.click(within(dialog).getByRole('button', { name: 'Restart' }));
    await within(dialog).findByRole('alert');
  });

  it('deletes an agent that is offline after a question, and leads back to the list', async () => {
    const api = await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    const [id = ''] =
      [...api.state.agents].find(([, { detail }]) => detail.summary.status === 'offline') ?? [];
    renderPage(<AgentPage />, `/agents/${id}`, '/agents/:id');
    await press('Delete');
    const dialog = await screen.findByRole('dialog', { name: 'Delete this agent?' });
    fireEvent.click(within(dialog).getByRole('button', { name: 'Delete' }));
    await waitFor(() => expect(currentAddress()).toBe('/agents'));
    expect(api.requests).toContain(`DELETE /agents/${id}`);
    expect(api.state.agents.has(id)).toBe(false);
  });

  it('does not know the agent', async () => {
    await startApi();
    renderPage(<AgentPage />, '/agents/01a22a62-1ef2-7cec-afb3-7e86113adda6', '/agents/:id');
    await screen.findByRole('heading', { level: 1, name: 'Agent not found' });
  });

  it('keeps the page when one part of it fails', async () => {
    const api = await startApi();
    const id = idOf(api, 'gw-fra-003');
    api.override(`/agents/${id}/events`, { status: 500 });
    show(api, 'gw-fra-003', '?tab=events');
    await screen.findByRole('alert');
    expect(screen.getByRole('heading', { level: 1, name: 'gw-fra-003' })).toBeDefined();
  });
});
