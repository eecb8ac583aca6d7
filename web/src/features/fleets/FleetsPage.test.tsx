import { screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { renderPage } from '../../../test-support/render';
import FleetPage from './FleetPage';
import FleetsPage from './FleetsPage';

describe('the fleets', () => {
  it('are a table, below the agents that belong to none', async () => {
    await startApi();
    renderPage(<FleetsPage />, '/fleets');
    const row = await screen.findByRole('row', { name: /^gateways/ });
    expect(await within(row).findByText('Overlaps with edge')).toBeDefined();
    expect(within(row).getByRole('img', { name: /1 Config failed/ })).toBeDefined();
    expect(
      await screen.findByText('Fleets edge and gateways both match 4 collectors.'),
    ).toBeDefined();
  });

  it('show their throughput and their live rollouts', async () => {
    await startApi();
    renderPage(<FleetsPage />, '/fleets');
    const edge = within(await screen.findByRole('row', { name: /^edge/ }));
    await edge.findByText('900/s sent');
    edge.getByText('300/s failed');
    await edge.findByRole('link', { name: 'Awaiting approval' });
    within(screen.getByRole('row', { name: /^gateways/ })).getByText('no reports');
  });

  it('come with a sample when Git declares none', async () => {
    await startApi({ scenario: 'fresh' });
    renderPage(<FleetsPage />, '/fleets');
    await screen.findByText('The Git repository has no fleets');
    expect(screen.getByText(/kind: Blueprint/)).toBeDefined();
  });

  it('show an error, and that they may not be seen', async () => {
    const api = await startApi();
    api.override('/fleets', { status: 500 });
    const { unmount } = renderPage(<FleetsPage />, '/fleets');
    await screen.findByRole('alert');
    unmount();
    api.override('/fleets', { status: 403 });
    renderPage(<FleetsPage />, '/fleets');
    await screen.findByText("You don't have access to the fleets");
  });

  it('load', async () => {
    const api = await startApi();
    api.override('/fleets', 'never');
    renderPage(<FleetsPage />, '/fleets');
    expect(screen.getByText('Loading the fleets')).toBeDefined();
  });
});

describe('one fleet', () => {
  it('says what it selects, where that is written, and who is not in sync', async () => {
    await startApi();
    renderPage(<FleetPage />, '/fleets/gateways', '/fleets/:name');
    await screen.findByText('labels.tier is gateway');
    const file = await screen.findByRole('link', { name: /fleets\/gateways\.yaml:1/ });
    expect(file.getAttribute('href')).toContain('/blob/a1b2c3d');
    await screen.findByRole('link', { name: 'gw-fra-003' });
  });

  it('begins with its health, its data flow and the change under way', async () => {
    await startApi();
    renderPage(<FleetPage />, '/fleets/edge', '/fleets/:name');
    const panel = async (name: string) => within(await screen.findByRole('region', { name }));
    await (await panel('Data flow')).findByText('3 agents dropping data');
    await (await panel('Rollouts')).findByRole('link', { name: 'Rotate the gateway key' });
    const titles = screen.getAllByRole('heading', { level: 2 }).map((each) => each.textContent);
    expect(titles.slice(0, 3)).toEqual(['Agents', 'Data flow', 'Rollouts']);
    expect(screen.queryByText('No rollout is under way')).toBeNull();
  });

  it('says so when no change is under way', async () => {
    const api = await startApi();
    api.override('/rollouts', { status: 200, body: { items: [], total: 0 } });
    renderPage(<FleetPage />, '/fleets/edge', '/fleets/:name');
    await screen.findByText('No rollout is under way');
  });

  it('is not known', async () => {
    await startApi();
    renderPage(<FleetPage />, '/fleets/nope', '/fleets/:name');
    await screen.findByText('The active revision has no fleet with this name');
  });
});
