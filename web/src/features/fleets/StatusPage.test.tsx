import { fireEvent, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { usableButton } from '../../../test-support/buttons';
import {
  BAD,
  historyOverview,
  PRODUCTION,
  STAGING,
  STOPPED,
} from '../../../test-support/fake-api/history.mjs';
import { currentAddress, renderPage } from '../../../test-support/render';
import { get } from '../../shared/api/client';
import FleetPage from './FleetPage';
import StatusPage from './StatusPage';

const names = () => [...document.querySelectorAll('a[data-row]')].map((each) => each.textContent);

it('puts the fleets that are not well first among 200, with one request', async () => {
  const api = await startApi();
  const fleets = [
    ...Array.from({ length: 198 }, (_, index) => `app-${index}`),
    STAGING,
    PRODUCTION,
  ];
  api.override('/fleet-history', { status: 200, body: historyOverview(fleets) });
  renderPage(<StatusPage />, '/status');
  await screen.findByText('198 of 200 fleets up to date, 2 behind, failing or unconfirmed');
  expect(names().slice(0, 3)).toEqual([STAGING, PRODUCTION, 'app-0']);
  fireEvent.click(screen.getByText('Next'));
  expect(names()[0]).toBe('app-48');
  fireEvent.change(screen.getByLabelText('Filter fleets'), { target: { value: 'APP-197' } });
  expect(names()).toEqual(['app-197']);
  expect(screen.queryByText(BAD.subject)).toBeNull();
  expect(api.requests).toEqual(['GET /fleet-history?limit=10']);
});

it('opens the reason of a cell at its own address, and keeps it when an inner dialog closes', async () => {
  await startApi();
  renderPage(<StatusPage />, '/status');
  fireEvent.click(await screen.findByRole('button', { name: /^Stopped 9f8e7d6/ }));
  fireEvent.click(await usableButton('Undo…'));
  const undo = await screen.findByRole('dialog', { name: `Undo “${BAD.subject}”` });
  await within(undo).findByText('Loses 2 commits');
  fireEvent(undo, new Event('close'));
  expect(currentAddress()).toBe(`/status?fleet=${PRODUCTION}&revision=${BAD.sha}`);
});

it.each([
  [PRODUCTION, /9f8e7d6 failed in fleet/, /^: exports of logs/],
  [STAGING, /exports of logs have failed/i, /answered 413/],
])(
  'shows the cause, the commit and the question of %s once, and no green sync',
  async (fleet, cause, finding) => {
    await startApi();
    renderPage(<FleetPage />, `/fleets/${fleet}`, '/fleets/:name');
    const banner = await screen.findByLabelText('Revision');
    await within(screen.getByLabelText('Change history')).findByText(BAD.subject);
    within(banner).getByText(new RegExp(BAD.subject));
    for (const text of [cause, finding, 'Is 9f8e7d6 the cause?', 'Undo…'])
      expect(banner.contains(screen.getByText(text))).toBe(true);
    expect(screen.getByText(finding).closest('details')).toBeNull();
    expect(screen.getByLabelText(/^Sync of/).querySelector('[data-tone=ok]')).toBeNull();
    expect(screen.queryByText('Declared in Git')).toBeNull();
  },
);

it('names no waiting commit above the question about another one', async () => {
  const api = await startApi();
  const detail = await get('/fleets/{name}', { path: { name: PRODUCTION } });
  const undo = detail.status.revisionStatus?.reason?.next?.answers.find(
    ({ kind }) => kind === 'undo',
  );
  Object.assign(undo?.commit ?? {}, { sha: 'earlier' });
  const history = await get('/fleets/{name}/history', { path: { name: PRODUCTION } });
  api.override(`/fleets/${PRODUCTION}/history`, { status: 200, body: history });
  api.override(`/fleets/${PRODUCTION}/`, { status: 404 });
  api.override(`/fleets/${PRODUCTION}`, { status: 200, body: detail });
  renderPage(<FleetPage />, `/fleets/${PRODUCTION}`, '/fleets/:name');
  const banner = await screen.findByLabelText('Revision');
  await within(screen.getByLabelText('Change history')).findByText(BAD.subject);
  expect(within(banner).queryByText(new RegExp(BAD.subject))).toBeNull();
});

it('shows what a rollout waits for if the banner does not say it', async () => {
  const api = await startApi();
  const { items } = await get('/rollouts', { query: { status: ['paused'] } });
  const rollout = items.find(({ waiting }) => waiting?.text.includes('ratio 0.49'));
  const detail = await get('/fleets/{name}', { path: { name: STAGING } });
  Object.assign(detail.status.revisionStatus?.reason ?? {}, {
    code: 'rollout',
    next: { kind: 'wait', text: 'wait for the rollout', answers: [] },
    rolloutId: rollout?.id,
  });
  api.override('/rollouts', { status: 200, body: { items: [rollout], total: 1 } });
  api.override(`/fleets/${STAGING}/`, 'never');
  api.override(`/fleets/${STAGING}`, { status: 200, body: detail });
  renderPage(<FleetPage />, `/fleets/${STAGING}`, '/fleets/:name');
  await screen.findByText(/ratio 0.49/);
});

it("names a pinned fleet's revision only by the fleet's own commit", async () => {
  const api = await startApi();
  const detail = await get('/fleets/{name}', { path: { name: PRODUCTION } });
  const pin = { revision: 'e'.repeat(40), pinnedBy: 'ada', reason: 'bad mask', remaining: [] };
  api.override(`/fleets/${PRODUCTION}/`, 'never');
  api.override(`/fleets/${PRODUCTION}`, {
    status: 200,
    body: { ...detail, status: { ...detail.status, pin } },
  });
  renderPage(<FleetPage />, `/fleets/${PRODUCTION}`, '/fleets/:name');
  await screen.findByText(/^Pinned by ada .*bad mask.*A pinned fleet gets no new commits/);
  expect(document.body.textContent).not.toContain('eeeeeee');
});

it('says in the banner why a pin stays after Git has reverted the commit', async () => {
  const api = await startApi();
  const detail = await get('/fleets/{name}', { path: { name: STAGING } });
  const pin = { revision: 'e'.repeat(40), pinnedBy: 'ada', reason: 'bad key', remaining: [] };
  Object.assign(detail.status.revisionStatus?.reason ?? {}, {
    text: 'the pin stays because its end would lose masking',
    next: { ...STOPPED, problem: { ...STOPPED.problem, commits: [] } },
  });
  api.override(`/fleets/${STAGING}/`, 'never');
  api.override(`/fleets/${STAGING}`, {
    status: 200,
    body: { ...detail, status: { ...detail.status, pin } },
  });
  renderPage(<FleetPage />, `/fleets/${STAGING}`, '/fleets/:name');
  within(await screen.findByLabelText('Revision')).getByText(/^The pin stays because/);
});
