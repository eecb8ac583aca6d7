import { screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { PRODUCTION, STAGING, URGENT } from '../../../test-support/fake-api/history.mjs';
import { renderPage } from '../../../test-support/render';
import type { CommitStage } from '../../shared/api/types';
import { StagesPanel } from './StagesPanel';

const STAGES: CommitStage[] = [
  { stage: 1, fleetName: STAGING, visible: false, after: [], state: 'failed' },
  { stage: 2, fleetName: PRODUCTION, visible: true, after: [STAGING], state: 'held' },
];

it('names the commit that holds this one, and asks nothing about a fleet that the user cannot see', async () => {
  const api = await startApi();
  renderPage(<StagesPanel sha={URGENT.sha} stages={STAGES} />, '/');
  const production = within(screen.getByRole('region', { name: PRODUCTION }));
  await production.findByText(`9f8e7d6 failed in fleet ${STAGING}`);
  expect(production.getAllByRole('button', { name: /…$/ }).map((each) => each.textContent)).toEqual(
    ['Undo in Git…', 'Skip the wait…'],
  );
  const staging = within(screen.getByRole('region', { name: STAGING }));
  staging.getByText('Failed');
  expect(staging.queryByRole('link')).toBeNull();
  expect(staging.queryByRole('button')).toBeNull();
  expect(api.requests.join()).not.toContain(STAGING);
});
