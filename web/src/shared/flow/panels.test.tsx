import { fireEvent, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { graphOf } from '../../../test-support/fake-api/flow.mjs';
import { currentAddress, renderPage } from '../../../test-support/render';
import { showPhone } from '../../../test-support/setupDom';
import { get } from '../api/client';
import type { AgentSummary } from '../api/types';
import {
  AgentPipelines,
  BlueprintPipelines,
  FleetPipelines,
  RolloutPipelines,
} from './PagePipelines';
import { Throughput } from './Throughput';

const FAILING = 'exporter otlp_http/out, 0/s out, 100 % of logs dropped, 401 Unauthorized';
const agent = async (changes: Partial<AgentSummary> = {}): Promise<AgentSummary> => {
  const [healthy] = (await get('/agents', { query: { state: ['ok'] } })).items;
  if (!healthy) throw new Error('the fake API has no healthy agent');
  return { ...healthy, id: 'a', ...changes };
};
const button = (name: string | RegExp) => screen.findByRole('button', { name });

it('puts rates on edges and the error on its exporter, and opens details by keyboard', async () => {
  await startApi();
  renderPage(<FleetPipelines fleet="edge" />, '/');
  const exporter = await button(FAILING);
  expect(document.querySelector('[data-edge="otlp logs"]')?.textContent).toBe('1.2k/s');
  expect(document.querySelector('[data-edge="logs otlp_http/out"]')?.textContent).toBe(
    '1.2k/s failed',
  );
  fireEvent.keyDown(await button(/^receiver otlp/), { key: 'ArrowRight' });
  expect(document.activeElement).toBe(await button('processor batch'));
  fireEvent.click(exporter);
  expect(currentAddress()).toBe('/?component=exporter%2Fotlp_http%2Fout');
  within(screen.getByRole('region', { name: 'Selected component' })).getByText(/Status Code 401/);
  fireEvent.keyDown(exporter, { key: 'Escape' });
  expect(currentAddress()).toBe('/');
});

it.each([
  [{}, 'Data flow is not monitored.'],
  [{ reportedAt: '2026-01-01T00:00:00Z' }, 'Reports have stopped.'],
])('shows the structure without rates for %o', async (last, text) => {
  const api = await startApi();
  const real = await (await fetch('/api/v1/agents/a/flow')).json();
  const body = { ...real, reportedAt: undefined, reporting: false, ...last };
  api.override('/agents/a/flow', { status: 200, body });
  renderPage(<AgentPipelines agent={await agent()} />, '/');
  await screen.findByText(text);
  await button('exporter otlp_http/out');
  expect(document.querySelector('[data-edge]')).toBeNull();
});

it('shows loading, a failure, and the reason for an empty graph', async () => {
  const api = await startApi();
  const body = { ...graphOf('preview', []), unavailable: 'endpoint is required' };
  api.override('/agents/slow', 'never');
  api.override('/agents/a/flow', { status: 500 });
  api.override('/rollouts/r', { status: 500 });
  api.override('/blueprints/b', { status: 200, body });
  renderPage(
    <>
      <AgentPipelines agent={await agent({ id: 'slow' })} />
      <AgentPipelines agent={await agent()} />
      <RolloutPipelines id="r" />
      <BlueprintPipelines name="b" fleets={[]} />
    </>,
    '/',
  );
  await screen.findByText("Couldn't load the rates.");
  await screen.findByText(/request-4711/);
  await screen.findByText(/ndpoint is required/);
  screen.getByText('Loading the pipelines');
});

it('is a list on a phone', async () => {
  await startApi();
  showPhone();
  renderPage(<AgentPipelines agent={await agent()} />, '/');
  await screen.findByText('1.2k/s failed');
  within(screen.getByRole('list', { name: 'exporters of logs' })).getByText('401 Unauthorized');
});

it('marks what a rollout adds, removes and changes', async () => {
  await startApi();
  renderPage(<RolloutPipelines id="r" />, '/');
  await button('processor filter/noise, added');
  await button('receiver syslog, removed');
  await button('exporter otlp_http/out, changed: headers');
});

it("shows a blueprint with a fleet's rates, or as declared", async () => {
  await startApi();
  renderPage(<BlueprintPipelines name="b" fleets={['edge']} />, '/');
  await button(FAILING);
  fireEvent.change(screen.getByLabelText('Pipelines to show'), { target: { value: '' } });
  await button('exporter otlp_http/out');
});

it('charts the throughput with rollouts marked, and as a table', async () => {
  const api = await startApi();
  renderPage(<Throughput />, '/');
  await screen.findByRole('img', { name: 'logs over time: peak 1.2k/s, peak failed 1.2k/s' });
  await screen.findByRole('list', { name: 'Rollouts in this period' });
  fireEvent.click(screen.getByLabelText('7 d'));
  fireEvent.click(await button('Show as table'));
  expect(screen.getByRole('table').querySelectorAll('tbody tr')).toHaveLength(60);
  await expect.poll(() => api.requests).toContain('GET /flow/series?range=7d');
});

it('replaces the charts with a hint when nothing has reported for a week', async () => {
  await startApi({ scenario: 'fresh' });
  renderPage(<Throughput />, '/');
  await screen.findByText('Data flow is not monitored.');
});

const BUSY_PORT = {
  state: 'unhealthy',
  healthState: 'unhealthy',
  cause:
    'unhealthy: failed to start "otlp" receiver: listen tcp :4317: bind: address already in use',
} as const;

it('marks the receiver that failed to start, although the collector reports no rates', async () => {
  const api = await startApi();
  const failed = await agent(BUSY_PORT);
  api.override('/agents/a/flow', { status: 200, body: { reporting: false, components: [] } });
  renderPage(<AgentPipelines agent={failed} />, '/');
  const receiver = await button(
    'receiver otlp, failing, listen tcp :4317: bind: address already in use',
  );
  expect(receiver.dataset.tone).toBe('failed');
  expect((await button('processor batch')).dataset.tone).toBeUndefined();
});

it("names the host on which a fleet's component failed", async () => {
  const api = await startApi();
  const items = [await agent({ ...BUSY_PORT, hostname: 'web-3' })];
  api.override('/agents', { status: 200, body: { items, total: 1 } });
  renderPage(<FleetPipelines fleet="edge" />, '/');
  await button(/^receiver otlp, 1.2k\/s in, failing on web-3, listen tcp/);
});
