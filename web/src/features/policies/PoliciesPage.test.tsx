import { screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { renderPage } from '../../../test-support/render';
import PoliciesPage from './PoliciesPage';

it('shows the waves, rules and fleets of each policy', async () => {
  await startApi();
  renderPage(<PoliciesPage />, '/policies');
  const policy = within(await screen.findByRole('region', { name: 'default' }));
  policy.getByText(/up to 100 % of agents, requires approval/);
  policy.getByText('by someone other than the author');
  expect(policy.getByRole('link', { name: 'edge' }).getAttribute('href')).toBe('/fleets/edge');
});

it('says that there is no policy with a name', async () => {
  await startApi();
  renderPage(<PoliciesPage />, '/policies?name=gone');
  await screen.findByText('The active revision has no policy with this name');
});
