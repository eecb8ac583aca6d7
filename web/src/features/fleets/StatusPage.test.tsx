import { fireEvent, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { usableButton } from '../../../test-support/buttons';
import {
  BAD,
  historyOverview,
  PRODUCTION,
  STAGING,
} from '../../../test-support/fake-api/history.mjs';
import { currentAddress, renderPage } from '../../../test-support/render';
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
  await screen.findByText(/^198 of 200 fleets up to date/);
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
  fireEvent.click(await usableButton('Undo in Git…'));
  const undo = screen.getByRole('dialog', { name: 'Undo in Git' });
  within(undo).getByText(`Changes ${STAGING} and ${PRODUCTION}`);
  fireEvent(undo, new Event('close'));
  expect(currentAddress()).toBe(`/status?fleet=${PRODUCTION}&revision=${BAD.sha}`);
});

it.each([
  [PRODUCTION, /^Runs 5c4b3a2; 2 commits behind, because/, 'Undo in Git…'],
  [STAGING, /^Runs 9f8e7d6; exports/, `Revert ${STAGING}…`],
])(
  'leads the page of %s with what it runs and the undo, and shows no green sync',
  async (fleet, text, undo) => {
    await startApi();
    renderPage(<FleetPage />, `/fleets/${fleet}`, '/fleets/:name');
    const banner = await screen.findByLabelText('Revision');
    within(banner).getByText(text);
    expect(
      [...banner.querySelectorAll('[class*=primary]')].map((each) => each.textContent),
    ).toEqual([undo]);
    expect(screen.getByLabelText(/^Sync of/).querySelector('[data-tone=ok]')).toBeNull();
    await within(screen.getByLabelText('Change history')).findByText(BAD.subject);
  },
);
