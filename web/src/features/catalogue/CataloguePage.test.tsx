import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { renderPage } from '../../../test-support/render';
import { get } from '../../shared/api/client';
import { rememberCsrfToken } from '../../shared/api/session';
import CatalogueEntryPage from './CatalogueEntryPage';
import CataloguePage from './CataloguePage';

describe('the catalogue', () => {
  it('lists entries by category, with how they are tested', async () => {
    await startApi();
    renderPage(<CataloguePage />, '/catalogue');
    const sources = await screen.findByRole('region', { name: 'Sources' });
    expect(within(sources).getByRole('listitem').textContent).toMatch(/Log files.*end to end/);
  });

  it('previews an entry for a fleet with the required and the changed values', async () => {
    const api = await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    const fleet = (await get('/fleets')).items[0]?.fleet.name;
    renderPage(<CatalogueEntryPage />, '/catalogue/log-files', '/catalogue/:name');
    await screen.findByText(/^Choose a fleet/);

    fireEvent.change(screen.getByLabelText('Fleet'), { target: { value: fleet } });
    await screen.findByText(/^myrctl add log-files --blueprint/);
    const include = '/var/log/app/*.log';
    expect(api.bodies).toContainEqual({ fleet, parameters: { include }, pipelines: [] });

    fireEvent.change(screen.getByLabelText('startAt'), { target: { value: 'beginning' } });
    const parameters = { include, startAt: 'beginning' };
    await waitFor(() => expect(api.bodies).toContainEqual({ fleet, parameters, pipelines: [] }), {
      timeout: 10_000,
    });
  });

  it('says when an entry does not exist', async () => {
    await startApi();
    renderPage(<CatalogueEntryPage />, '/catalogue/nope', '/catalogue/:name');
    await screen.findByText('The catalogue has no such entry');
  });
});
