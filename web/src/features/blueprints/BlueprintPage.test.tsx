import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { renderPage } from '../../../test-support/render';
import { get } from '../../shared/api/client';
import { rememberCsrfToken } from '../../shared/api/session';
import BlueprintPage from './BlueprintPage';
import BlueprintsPage from './BlueprintsPage';

describe('blueprints', () => {
  it('are listed with what they build on and who uses them', async () => {
    await startApi();
    renderPage(<BlueprintsPage />, '/blueprints');
    const row = (await screen.findByRole('link', { name: 'edge-agent' })).closest('tr');
    expect(row?.textContent).toMatch(/base.*edge/);
  });

  it('show layers, conditions, parameters and a preview of what somebody pastes', async () => {
    const api = await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    renderPage(<BlueprintPage />, '/blueprints/edge-agent', '/blueprints/:name');
    await screen.findByText('when [[ not .params.traces ]]');
    expect(screen.getByLabelText('Sources and destinations of base').textContent).toBe(
      'gateway destination of logs, metricsotlp-grpc',
    );
    const parameters = screen.getByRole('region', { name: 'Parameters' });
    expect(within(parameters).getByText('5 to 90')).toBeTruthy();

    fireEvent.change(screen.getByLabelText(/^Attribute overrides/), {
      target: { value: 'os.type=linux\nenv: staging' },
    });
    fireEvent.change(screen.getByLabelText('Parameter overrides'), {
      target: { value: 'memoryLimitPercent=25' },
    });
    fireEvent.click(screen.getByRole('button', { name: 'Show the configuration' }));
    await screen.findByText(/built from base → edge-agent/);
    await waitFor(() =>
      expect(api.bodies).toContainEqual({
        attributes: { 'os.type': 'linux', env: 'staging' },
        parameters: { memoryLimitPercent: 25 },
      }),
    );
    expect(screen.getByText('an attribute')).toBeTruthy();
  });

  it('begin with the agent that somebody came from', async () => {
    const api = await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    const agentId = '019c1400-0000-7000-8000-000000000001';
    renderPage(<BlueprintPage />, `/blueprints/edge-agent?agent=${agentId}`, '/blueprints/:name');
    fireEvent.click(await screen.findByRole('button', { name: 'Show the configuration' }));
    await screen.findByText(/built from base → edge-agent/);
    expect(api.bodies).toContainEqual({ agentId, parameters: {} });
  });

  it('that are gone lead to the others', async () => {
    await startApi();
    renderPage(<BlueprintPage />, '/blueprints/gone', '/blueprints/:name');
    await screen.findByRole('link', { name: 'All blueprints' });
  });
});
