import { screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { startApi, type TestApi } from '../../../test-support/api';
import { renderPage } from '../../../test-support/render';
import type { AgentDetail, AgentSummary } from '../../shared/api/types';
import AgentPage from './AgentPage';

function detailOf(api: TestApi, test: (agent: AgentDetail) => boolean): AgentDetail {
  for (const agent of api.state.agents.values()) {
    if (test(agent.detail)) return agent.detail;
  }
  throw new Error('no such agent');
}

const updaterOf = (api: TestApi) => detailOf(api, (agent) => agent.summary.kind === 'updater');

async function panel(agent: AgentDetail) {
  renderPage(<AgentPage />, `/agents/${agent.summary.id}`, '/agents/:id');
  const heading = await screen.findByRole('heading', { name: 'Updater' });
  const section = heading.closest('section');
  if (!section) throw new Error('no panel');
  return within(section);
}

/** The row that the list has of an agent. */
function rowOf(api: TestApi, host: string): AgentSummary {
  return detailOf(api, (each) => each.summary.hostname === host).summary;
}

describe('the updater of an agent', () => {
  it('is linked from its collector, with the steps of its update', async () => {
    const api = await startApi();
    const agent = detailOf(api, (each) => each.summary.hostname === 'edge-ber-001');
    const partner = rowOf(api, 'edge-ber-006');
    agent.linkedAgent = partner;
    agent.update = {
      phase: 'rolled_back',
      version: '0.162.0',
      from: '0.161.0',
      broken: false,
      error: 'update to v0.162.0 failed; rolled back to v0.161.0',
      steps: [
        { name: 'downloading', state: 'done', error: '', changedAt: '2026-03-01T10:00:00Z' },
        { name: 'health_check', state: 'failed', error: 'no answer within 2m0s' },
        { name: 'rolling_back', state: 'done', error: '' },
      ],
    };
    const shown = await panel(agent);
    expect(shown.getByRole('link', { name: partner.hostname }).getAttribute('href')).toBe(
      `/agents/${partner.id}`,
    );
    expect(shown.getByText('Rolled back')).toBeDefined();
    expect(shown.getByText('0.161.0 → 0.162.0')).toBeDefined();
    const steps = within(shown.getByRole('list', { name: 'Update steps' }));
    expect(steps.getAllByRole('listitem')).toHaveLength(3);
    expect(steps.getByText('no answer within 2m0s')).toBeDefined();
  });

  it('says why it is not linked', async () => {
    const api = await startApi();
    const agent = updaterOf(api);
    agent.linkRefusal = 'the collector reports another host name';
    const shown = await panel(agent);
    expect(shown.getByText('Not linked')).toBeDefined();
    expect(shown.getByText('the collector reports another host name')).toBeDefined();
    expect(shown.getByText('none yet')).toBeDefined();
  });

  it('says that another one is in use', async () => {
    const api = await startApi();
    const agent = updaterOf(api);
    agent.linkedAgent = rowOf(api, 'edge-ber-001');
    agent.activeUpdater = false;
    const shown = await panel(agent);
    expect(shown.getByText(/Another updater manages this collector/)).toBeDefined();
  });

  it('waits for a collector that did not register yet', async () => {
    const api = await startApi();
    const agent = updaterOf(api);
    const first = await panel(agent);
    expect(first.getByText(/none yet; the updater finds/)).toBeDefined();
  });

  it('names the collector that did not register yet', async () => {
    const api = await startApi();
    const agent = updaterOf(api);
    const { id } = rowOf(api, 'edge-ber-001');
    agent.agent.nonIdentifyingAttributes['dev.myriarch.collector.instance_uid'] = id;
    const shown = await panel(agent);
    expect(shown.getByText(id)).toBeDefined();
    expect(shown.getByText(/not registered yet/)).toBeDefined();
  });

  it('tells a broken host from a failed update', async () => {
    const api = await startApi();
    const agent = updaterOf(api);
    agent.update = {
      phase: 'failed',
      version: '',
      from: '',
      broken: true,
      error: '',
      steps: [],
    };
    const shown = await panel(agent);
    expect(shown.getByText('Update and rollback failed')).toBeDefined();
    expect(shown.queryByRole('list', { name: 'Update steps' })).toBeNull();
  });

  it('is no matter of an agent that has none', async () => {
    const api = await startApi();
    const agent = detailOf(api, (each) => each.summary.hostname === 'gw-fra-003');
    renderPage(<AgentPage />, `/agents/${agent.summary.id}`, '/agents/:id');
    await screen.findByRole('heading', { name: 'Connection' });
    expect(screen.queryByRole('heading', { name: 'Updater' })).toBeNull();
  });
});
