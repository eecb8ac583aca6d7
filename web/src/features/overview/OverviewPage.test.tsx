import { screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { renderPage } from '../../../test-support/render';
import type { Stats } from '../../shared/api/types';
import { itemsOf, rolloutItems } from './attention';
import OverviewPage from './OverviewPage';

describe('the overview', () => {
  it('lists what needs a person, most urgent first', async () => {
    const api = await startApi();
    api.rollouts.length = 0;
    renderPage(<OverviewPage />, '/');
    const panel = within(await screen.findByRole('region', { name: 'Needs attention' }));
    await panel.findByRole('link', { name: 'gw-fra-003' });
    await panel.findByRole('link', { name: 'win-ber-009' });
    const lines = panel
      .getAllByText(/^(Revision|Fleets|\d+ (agents?|collectors?)\b)/)
      .map((line) => line.textContent);
    expect(lines).toEqual([
      'Revision “Send metrics to the new backend” was rejected: 3 errors',
      '1 agent: \'exporters\' error reading configuration for "otlp_http/backend": endpoint must be specified',
      'Fleets edge and gateways both match 4 agents',
      '1 agent: exporter:otlp_http/backend: connection refused',
      "2 agents aren't running the desired configuration",
      '9 agents are offline',
    ]);
  });

  it('lists a failed rollout before one that awaits approval', async () => {
    await startApi();
    renderPage(<OverviewPage />, '/');
    await screen.findByText('Rollout of edge: awaiting approval');
    const panel = within(screen.getByRole('region', { name: 'Needs attention' }));
    const links = panel.getAllByRole('link').map((link) => link.textContent);
    expect(links).toContain('Open');
    expect(links.indexOf('Review')).toBeGreaterThan(links.indexOf('Open'));
    expect(screen.getByRole('region', { name: 'Rollouts' })).toBeDefined();
  });

  it('links every part of the pictures to the list behind it', async () => {
    await startApi();
    renderPage(<OverviewPage />, '/');
    const health = within(await screen.findByRole('region', { name: 'Health' }));
    expect(health.getByRole('img', { name: /^Health of all agents: / })).toBeDefined();
    const link = health.getByRole('link', { name: /Unhealthy/ });
    expect(link.getAttribute('href')).toBe('/agents?healthState=unhealthy');
    const sync = within(screen.getByRole('region', { name: 'Sync' }));
    expect(sync.getByRole('link', { name: /In sync/ }).getAttribute('href')).toBe(
      '/agents?syncState=in_sync',
    );
    const fleets = within(screen.getByRole('region', { name: 'Fleets' }));
    expect(fleets.getByRole('link', { name: '1 config failed' }).getAttribute('href')).toBe(
      '/agents?fleet=gateways&syncState=config_failed',
    );
  });

  it('shows how to connect the first agent to this server', async () => {
    await startApi({ scenario: 'fresh' });
    renderPage(<OverviewPage />, '/');
    await screen.findByText(/endpoint: 'wss:\/\/fleet\.example\.net\/v1\/opamp'/);
    expect(screen.getByText('Waiting for the first agent')).toBeDefined();
  });

  it('gets the server, the latest release and expiring tokens with one request', async () => {
    const api = await startApi();
    renderPage(<OverviewPage />, '/');
    await screen.findByText(/^Token deploy is in use and expires in /);
    expect(screen.getByText('otelcol-contrib 0.151.0 is out')).toBeDefined();
    expect(screen.getByText('wss://fleet.example.net/v1/opamp')).toBeDefined();
    // The throughput panel loads its series and the rollouts that it marks.
    const rollouts = 'GET /rollouts?includeHostPackages=true&limit=50';
    const others = ['GET /auth/me', 'GET /flow/series?range=1h', rollouts];
    expect(api.requests.filter((each) => !others.includes(each))).toEqual(['GET /stats/overview']);
  });

  it('shows an error in the place of everything when the counts fail', async () => {
    const api = await startApi();
    api.override('/stats/overview', 'network');
    renderPage(<OverviewPage />, '/');
    expect((await screen.findByRole('alert')).textContent).toContain("Can't reach the server");
  });
});

const WELL = {
  facets: { states: [] } as unknown as Stats['facets'],
  troubles: [],
  activeRollouts: [],
  gitopsStatus: { state: 'ok' as const, source: '', issues: [], message: '', objectCounts: {} },
};

describe('what needs attention', () => {
  it('says that agents drop data, with the component and the runbook', () => {
    const trouble = {
      state: 'unhealthy' as const,
      droppingData: true,
      cause: 'otlp: exports of logs are failing',
      count: 12,
      fleets: [],
      agents: [],
    };
    expect(itemsOf({ ...WELL, troubles: [trouble] })).toMatchObject([
      {
        text: '12 agents are dropping data',
        details: trouble.cause,
        runbook: 'dropping-data',
        to: '/agents?healthState=dropping_data&cause=otlp%3A+exports+of+logs+are+failing',
      },
    ]);
  });

  it('lists a completed rollout with a regression', () => {
    const rollout = {
      id: 'r1',
      fleetName: 'web',
      status: 'completed',
      counts: {},
      regression: 'otlp: logs stopped',
    } as Stats['activeRollouts'][number];
    expect(itemsOf({ ...WELL, regressions: [rollout] })).toMatchObject([
      { text: 'Rollout of web: regression', to: '/rollouts/r1' },
    ]);
  });

  it('gives the error of a rollout that failures have paused', () => {
    const rollout = {
      id: 'r1',
      fleetName: 'web',
      status: 'paused',
      counts: { failed: 1 },
      waiting: { code: 'operator', text: '1 of 1 agents failed' },
      failures: { agents: 1, mostCommonError: '401 Unauthorized' },
    } as Stats['activeRollouts'][number];
    expect(rolloutItems([rollout])).toMatchObject([{ details: '401 Unauthorized' }]);
  });

  it('is nothing when all is well', () => {
    expect(itemsOf(WELL)).toEqual([]);
  });

  it('names the fleets that match the same collectors, and the way out', () => {
    const trouble = {
      state: 'several_fleets' as const,
      droppingData: false,
      cause: 'fleets a and b both match, with the same priority 0',
      count: 144,
      fleets: ['a', 'b'],
      agents: [],
    };
    const [item] = itemsOf({ ...WELL, troubles: [trouble] });
    expect(item?.tone).toBe('failed');
    expect(item?.text).toBe('Fleets a and b both match 144 agents');
    expect(item?.details).toMatch(/keep their last configuration. Raise the priority/);
  });

  it('gives the advice for a cause, and the runbook for a fault of the host', () => {
    const advice = { origin: 'host' as const, text: 'Fault on the host: the disk is full.' };
    const trouble = {
      state: 'config_failed' as const,
      droppingData: false,
      cause: 'no space left on device',
      count: 2,
      fleets: [],
      agents: [],
      advice,
    };
    expect(itemsOf({ ...WELL, troubles: [trouble] })).toMatchObject([
      {
        text: '2 agents: no space left on device',
        details: `Config failed. ${advice.text}`,
        runbook: 'collector',
      },
    ]);
  });

  it('says where the first error of the repository is', () => {
    const issue = { code: 'x', object: '', path: '', column: 1, severity: 'error' as const };
    const latestCommit = { sha: 'd4e5f6a7', author: '', message: '', time: '' };
    const gitops = { ...WELL.gitopsStatus, state: 'error' as const, latestCommit };
    const detailsOf = (place: { file: string; line: number }) =>
      itemsOf({
        ...WELL,
        gitopsStatus: { ...gitops, issues: [{ ...issue, ...place, message: 'must be one of In' }] },
      })[0]?.details;
    expect(detailsOf({ file: 'f.yaml', line: 54 })).toBe('f.yaml:54: must be one of In');
    expect(detailsOf({ file: 'f.yaml', line: 0 })).toBe('f.yaml: must be one of In');
    expect(detailsOf({ file: '', line: 0 })).toBe('must be one of In');
  });
});
