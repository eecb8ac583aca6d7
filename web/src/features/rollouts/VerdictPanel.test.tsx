import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { usableButton } from '../../../test-support/buttons';
import { QUESTION } from '../../../test-support/fake-api/history.mjs';
import { renderPage } from '../../../test-support/render';
import { get } from '../../shared/api/client';
import { rememberCsrfToken } from '../../shared/api/session';
import type { AnalysisFinding, Rollout, WaveCheck } from '../../shared/api/types';
import { FindingsPanel } from './FindingsPanel';
import { VerdictPanel } from './VerdictPanel';

const PAUSED = '0199d3a0-0000-7000-8000-000000000003';
const COMPLETED = '0199d3a0-0000-7000-8000-000000000004';
const AT = '2026-11-30T14:00:00Z';

const LOSS: AnalysisFinding = {
  id: 'exports_fail:exporter:otlp:logs',
  code: 'exports_fail',
  severity: 'fail',
  text: 'otlp: 100 % of logs dropped, <b>HTTP 401</b>',
  component: 'otlp',
  wave: 0,
  since: AT,
  agents: 3,
  hosts: ['web-1', 'web-2'],
  unit: 'percent',
  changedAt: AT,
  series: [
    { at: AT, changed: 0, control: 0 },
    { at: '2026-11-30T14:01:00Z', changed: 100, control: 0 },
  ],
};

function fall(receiver: string): AnalysisFinding {
  return {
    ...LOSS,
    id: `volume_fell:receiver:${receiver}:logs`,
    code: 'volume_fell',
    severity: 'pause',
    component: receiver,
    text: `${receiver}: logs fell`,
    unit: 'items_per_second',
    series: [{ at: AT, changed: 10 }],
  };
}

function analysis(findings: AnalysisFinding[]): NonNullable<Rollout['analysis']> {
  return { result: 'failed', text: '', checks: [], findings, unproven: [] };
}

/** A rollout of the fake API, with other fields. */
async function show(id: string, change: (rollout: Rollout) => Partial<Rollout>) {
  const api = await startApi();
  rememberCsrfToken((await get('/auth/me')).csrfToken);
  const stored = await get('/rollouts/{id}', { path: { id } });
  const rollout = { ...stored, ...change(stored) };
  renderPage(
    <>
      <VerdictPanel rollout={rollout} />
      <FindingsPanel rollout={rollout} />
    </>,
    '/',
    '/',
  );
  return { api, state: await screen.findByRole('region', { name: 'State' }) };
}

function stopped({ waves }: Rollout, failedAgents: number): Partial<Rollout> {
  return {
    waves: waves.map((wave) => (wave.index === 0 ? { ...wave, status: 'failed' } : wave)),
    failures: { agents: failedAgents, mostCommonError: LOSS.text },
    analysis: analysis([LOSS]),
  };
}

const primaryButtons = () =>
  [...document.querySelectorAll('button[class*="primary"]')].map((each) => each.textContent);

it('states a loss once, with its hosts, a chart and no default answer', async () => {
  const { state } = await show(PAUSED, (rollout) => ({
    ...stopped(rollout, 3),
    stillChanged: { agents: 4, failedAgents: 3, hosts: ['web-1', 'web-2', 'web-3', 'web-4'] },
  }));
  await usableButton('Roll back…');
  expect(document.body.textContent?.split(LOSS.text)).toHaveLength(2);
  expect(state.textContent).toContain('on web-1, web-2 and 1 more in wave 1 ("canary")');
  screen.getByText('4 agents still have the change (3 failed): web-1, web-2, web-3 and 1 more');
  screen.getByRole('img', { name: 'Canary against control. web-1: 100 %. Unchanged agents: 0 %' });
  expect(primaryButtons()).toEqual([]);
  expect(screen.queryByText('Accept finding…')).toBeNull();
});

it.each([
  'the matching declaration is',
  'if that is intended, commit a Change that expects', // in findings that a release has stored
])('folds "%s" below the title', async (words) => {
  const text = `otlp: logs fell; ${words} {factor: 0.7}`;
  const { state } = await show(PAUSED, () => ({ analysis: analysis([{ ...fall('otlp'), text }]) }));
  within(state).getByText('otlp: logs fell');
  const declaration = within(state).getByText(`${words} {factor: 0.7}`, { exact: false });
  expect(declaration.closest('details')?.open).toBe(false);
});

it('leads with the wave and the chart of a failed wave check', async () => {
  const check: WaveCheck = {
    name: 'refused',
    kind: 'prometheus',
    state: 'failed',
    condition: 'value <= 0.1',
    threshold: 0.1,
    passes: 0,
    passesNeeded: 3,
    text: '3.2 is not <= 0.1',
    samples: [{ at: AT, value: 3.2, verdict: 'fail' }],
  };
  const checks = [{ ...check, name: 'other' }, check];
  const { state } = await show(PAUSED, ({ waves }) => ({
    waves: waves.map((wave) => (wave.index === 0 ? { ...wave, status: 'failed', checks } : wave)),
    analysis: analysis([
      { ...LOSS, id: 'check_failed:refused', code: 'check_failed', hosts: [], series: [] },
    ]),
  }));
  expect(within(state).getByText(/First seen/).textContent).toContain('in wave 1 ("canary")');
  within(state).getByRole('img', { name: 'refused: limit 0.1, 3.2 at the end' });
});

it('folds the other signals of a failed component, and no other finding', async () => {
  const logs = { ...LOSS, signal: 'logs' };
  const traces = { ...LOSS, id: 'traces', signal: 'traces', text: 'otlp: traces dropped' };
  const other = { ...traces, id: 'other', component: 'kafka', text: 'kafka: traces dropped' };
  await show(PAUSED, (rollout) => ({
    ...stopped(rollout, 3),
    analysis: analysis([logs, traces, other]),
  }));
  expect(screen.getByText(traces.text).closest('details')?.open).toBe(false);
  expect(screen.getByText(other.text).closest('details')).toBeNull();
});

it('keeps the most common error when more agents failed than the findings explain', async () => {
  const { state } = await show(PAUSED, (rollout) => ({
    ...stopped(rollout, 9),
    stillChanged: { agents: 0, failedAgents: 0, hosts: [] },
  }));
  expect(state.textContent).toContain('Most common error');
  screen.getByText('No agent has the change now.');
});

it('names the failed agents that have their previous configuration again', async () => {
  await show(PAUSED, (rollout) => ({
    ...stopped(rollout, 3),
    rolledBackAfterFailure: { agents: 3, hosts: ['web-1', 'web-2'] },
  }));
  screen.getByText('Returned to the previous configuration: web-1, web-2 and 1 more');
});

it('gives the measured value and the mean of the unchanged agents since the change', async () => {
  const series = [
    { at: AT, changed: 8, control: 500 },
    { at: '2026-11-30T14:00:05Z', changed: 2, control: 190 },
    { at: '2026-11-30T14:00:10Z', changed: 4, control: 10 },
  ];
  await show(PAUSED, () => ({ analysis: analysis([{ ...fall('otlp'), after: 3, series }]) }));
  screen.getByText('web-1: 3/s');
  screen.getByText('Unchanged agents: 100/s (own scale, 0 to 500/s)');
});

it('compares a failing sender with the other senders', async () => {
  await show(PAUSED, (rollout) => ({
    ...stopped(rollout, 1),
    analysis: analysis([{ ...LOSS, code: 'senders_failing', hosts: [] }]),
  }));
  screen.getByRole('img', { name: 'Canary against control. Sender: 100 %. Other senders: 0 %' });
});

it('names the failed agents that keep the change of a completed rollout', async () => {
  await show(PAUSED, () => ({
    status: 'completed',
    stillChanged: { agents: 1, failedAgents: 1, hosts: ['web-1'] },
  }));
  screen.getByText('1 failed agent still has the change: web-1');
});

it('does not say that the agents which a revert reached have the change', async () => {
  await show(PAUSED, () => ({
    purpose: 'revert',
    stillChanged: { agents: 1, failedAgents: 1, hosts: ['web-1'] },
  }));
  screen.getByText('1 agent has the earlier revision: web-1');
});

it('accepts only the finding whose button was pressed', async () => {
  const accepted = { ...fall('journald'), acceptedBy: 'user:1', acceptedByName: 'admin' };
  const { api } = await show(PAUSED, ({ waves, actions }) => ({
    actions: [
      {
        action: 'accept-finding',
        allowed: true,
        needsReason: false,
        permission: 'rollouts:operate',
      },
      ...actions,
    ],
    waves: waves.map((wave) => ({ ...wave, status: 'running' })),
    analysis: analysis([fall('otlp'), fall('file_log'), { ...accepted, acceptedAt: AT }]),
  }));
  await usableButton('Roll back…');
  expect(primaryButtons()).toEqual([]);
  const others = within(screen.getByRole('region', { name: 'Other findings' }));
  others.getByText(/^Accepted by admin.*journald: logs fell$/);
  others.getByRole('img', { name: /web-1: 10\/s\. No unchanged agent to compare with$/ });
  fireEvent.click(others.getByRole('button', { name: 'Accept finding…' }));
  fireEvent.click(screen.getByRole('button', { name: 'Accept finding' }));
  await waitFor(() => expect(api.bodies).toEqual([{ finding: fall('file_log').id, reason: '' }]));
});

it('leads with the state while the policy tolerates a failure', async () => {
  const { state } = await show(COMPLETED, () => ({ analysis: analysis([LOSS]) }));
  expect(state.textContent).toMatch(/^Completed/);
  within(screen.getByRole('region', { name: 'Findings' })).getByText(LOSS.text);
});

it('does not show a rollout as good when it left a part unproven', async () => {
  const text = 'the checks found no fault, but 1 part of the change is unproven';
  const { state } = await show(COMPLETED, () => ({
    analysis: { ...analysis([]), result: 'inconclusive', text, unproven: ['otlp had no traces'] },
  }));
  expect(state.getAttribute('data-tone')).toBe('unknown');
  within(state).getByText(/^The checks found no fault/);
  screen.getByText('otlp had no traces');
});

it('shows a rollout as good when only idle pipelines are unproven', async () => {
  const idle = {
    result: 'inconclusive' as const,
    onlyIdle: true,
    unproven: ['otlp had no traces'],
  };
  const { state } = await show(COMPLETED, () => ({ analysis: { ...analysis([]), ...idle } }));
  expect(state.getAttribute('data-tone')).toBe('ok');
  expect(screen.queryByText('Unproven')).toBeNull();
});

it('names the commit before a regression and shows the server’s question', async () => {
  const { state } = await show(COMPLETED, () => ({
    kind: 'config',
    next: QUESTION,
    causedBy: { sha: 'a1b2c3d'.padEnd(40, '0'), subject: 'Rotate the key', author: 'ops' },
    analysis: analysis([{ ...LOSS, severity: 'regression' }]),
  }));
  await usableButton('Undo…');
  expect(state.getAttribute('data-tone')).toBe('failed');
  expect(state.textContent).toMatch(/Regression after Rotate the key by ops a1b2c3d/);
  expect(primaryButtons()).toEqual([]);
});

it('offers the override while a backlog holds the rollout, and shows what restarts dropped', async () => {
  await show(PAUSED, () => ({
    status: 'running',
    waiting: { code: 'backlog', text: 'restarting web-2 would lose data', since: AT, next: '' },
    actions: [
      {
        action: 'override-backlog',
        allowed: true,
        needsReason: true,
        permission: 'rollouts:operate',
      },
    ],
    next: {
      ...QUESTION,
      answers: [{ kind: 'override_backlog', text: 'restart', rolloutId: PAUSED }],
    },
    droppedByRestarts: { agents: 1, hosts: ['web-1'], text: '8,400 log records', queues: [] },
  }));
  screen.getByText('Restarts dropped 8,400 log records, on web-1.');
  fireEvent.click(await usableButton('Override backlog'));
  screen.getByText(/may be restarted with data still queued/);
});

it('says what a passed verdict did not check', async () => {
  await show(COMPLETED, () => ({
    analysis: { ...analysis([]), result: 'passed', notChecked: ['the contents of records'] },
  }));
  screen.getByText('Not checked: the contents of records');
});

it('says what a rollout without self-telemetry does not check', async () => {
  await show(COMPLETED, () => ({ dataFlowNotChecked: 'the data flow' }));
  screen.getByText('Not checked: the data flow');
});

it('says that a rollback of secrets misses new hosts', async () => {
  await show(COMPLETED, () => ({ hostPackage: 'secrets', status: 'rolled_back' }));
  screen.getByText(/Hosts installed during this rollout keep its value/);
});

it('puts a tolerated failure beside the request for an approval', async () => {
  await show(PAUSED, () => ({ status: 'waiting_approval', analysis: analysis([LOSS]) }));
  await within(screen.getByLabelText('State')).findByText(/100 % of logs dropped/);
});
