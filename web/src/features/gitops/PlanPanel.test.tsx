import { fireEvent, screen } from '@testing-library/react';
import { it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { usableButton } from '../../../test-support/buttons';
import { WARNING } from '../../../test-support/fake-api/commits.mjs';
import { renderPage } from '../../../test-support/render';
import { get } from '../../shared/api/client';
import { PlanPanel } from './PlanPanel';

it('shows the warnings, restart costs and missing soak of a valid branch', async () => {
  const api = await startApi();
  renderPage(<PlanPanel status={{ ...(await get('/gitops/status')), branch: 'main' }} />, '/');
  const body = {
    revision: 'abcdef012',
    valid: true,
    issues: [WARNING],
    removed: [],
    agents: 3,
    changed: 3,
    losses: [],
    stages: [{ fleet: 'edge', stage: 1, after: [], soak: '2h0m0s' }],
    fleets: [
      {
        name: 'edge',
        agents: 3,
        changed: 3,
        atOnce: 0,
        distinctChanges: 0,
        changes: [],
        newReferences: [],
        restart: {
          agents: 3,
          checked: 2,
          omittedCosts: 4,
          costs: [{ kind: 'udp_source', component: 'statsd', message: 'UDP is lost', agents: 2 }],
        },
      },
    ],
  };
  api.override('/gitops/actions/plan', { status: 200, body });
  fireEvent.change(screen.getByLabelText('Branch'), { target: { value: 'typo' } });
  fireEvent.click(await usableButton('Preview'));
  await screen.findByText(/has no setting check_intervall/);
  screen.getByText(/gets no soak: .* only its own waves test it/);
  screen.getByText(/UDP is lost/);
  screen.getByText('And 4 more restart costs.');
  screen.getByText(/checked for 2 of 3 agents/);
});

it('says why a fleet that is not pinned now would be pinned again', async () => {
  const api = await startApi();
  renderPage(<PlanPanel status={{ ...(await get('/gitops/status')), branch: 'main' }} />, '/');
  const pin = { revision: 'abc1234', ends: false, remaining: [] };
  const body = {
    revision: 'abcdef012',
    valid: true,
    issues: [],
    removed: [],
    agents: 3,
    changed: 0,
    losses: [],
    fleets: [],
    pins: [
      { ...pin, fleet: 'live', appliesAgain: true, undoneCommit: '62f96c74b13d' },
      { ...pin, fleet: 'test' },
    ],
  };
  api.override('/gitops/actions/plan', { status: 200, body });
  fireEvent.change(screen.getByLabelText('Branch'), { target: { value: 'follow-qa' } });
  fireEvent.click(await usableButton('Preview'));
  await screen.findByText('live would be pinned again');
  screen.getByText(/what an operator undid \(commit 62f96c7\)\. The fleet then gets no new/);
  screen.getByText('test is pinned');
});
