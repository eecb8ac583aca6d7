import { render, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import type { RolloutWave, WaveDataFlow } from '../../shared/api/types';
import { DataFlowOfLastWave, DataFlowPanel } from './DataFlow';
import { flowStatus } from './flowCheck';

const figures = (itemsPerSecond: number, lostPerSecond = 0) => ({
  agents: 7,
  itemsPerSecond,
  lostPerSecond,
  queueSize: 0,
});

const FAILED: WaveDataFlow = {
  state: 'failed',
  text: '1 of 7 agents failed the check',
  findings: [
    {
      code: 'exports_fail',
      outcome: 'failed',
      agents: 1,
      hosts: ['web-1'],
      text: 'otlp: <b>401</b>',
    },
    { code: 'no_traffic', outcome: 'unproven', agents: 6, hosts: ['web-2'], text: 'no data' },
  ],
  components: [
    {
      kind: 'exporter',
      id: 'otlp',
      signal: 'logs',
      before: figures(1250),
      after: figures(500, 750),
    },
  ],
  volumes: [],
};
const PENDING: WaveDataFlow = { ...FAILED, state: 'pending', findings: [], components: [] };

function waves(...flows: (WaveDataFlow | undefined)[]) {
  return {
    waves: flows.map((dataFlow, index) => ({ index, name: `w${index}`, dataFlow }) as RolloutWave),
  };
}

it('shows findings and each component before and after the change', () => {
  render(<DataFlowPanel rollout={waves(FAILED, PENDING)} />);
  screen.getByText('otlp: <b>401</b>');
  screen.getByText('6 agents unproven');
  screen.getByText('web-2 and 5 more');
  const cells = within(screen.getByRole('table')).getAllByRole('cell');
  expect(cells.slice(1).map((cell) => cell.textContent)).toEqual([
    '1.3k/s',
    '500/s750/s dropped',
    '−60 %',
  ]);
  expect(screen.queryByText(/w1/)).toBeNull();
});

it('shows the last wave with a result for an approval', () => {
  render(<DataFlowOfLastWave rollout={waves(FAILED, FAILED, PENDING)} />);
  expect(screen.getAllByText(/^Wave /).map((each) => each.textContent)).toEqual(['Wave 2 ("w1")']);
});

it('shows nothing for a fleet without self-telemetry', () => {
  expect(render(<DataFlowPanel rollout={waves(undefined)} />).container.textContent).toBe('');
});

it.each([
  ['passed', false],
  ['failed', true],
] as const)('names the fleet among others, and opens a %s result: %s', (state, open) => {
  render(<DataFlowOfLastWave rollout={waves({ ...FAILED, state })} fleet="edge" />);
  expect(screen.getByLabelText(/^Data flow of wave .* in edge$/).closest('details')?.open).toBe(
    open,
  );
});

it('says that the data flow check failed only if an agent has failed it', () => {
  expect(flowStatus(FAILED)).toEqual({ tone: 'failed', word: 'Data flow check failed' });
  expect(flowStatus({ ...FAILED, findings: [] })).toEqual({
    tone: 'attention',
    word: 'Stopped by a check',
  });
});
