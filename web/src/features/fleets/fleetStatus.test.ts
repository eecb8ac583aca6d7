import { expect, it } from 'vitest';
import { fleetHealth, flowStatus, queueNote } from './fleetStatus';

it.each([
  [{ healthy: 4 }, 'ok', '4 of 4 agents healthy'],
  [{ healthy: 3, offline: 1, unhealthy: 0 }, 'offline', '1 of 4 agents offline'],
  [{ healthy: 1, offline: 2, dropping_data: 1 }, 'failed', '1 of 4 agents dropping data'],
  [{}, 'unknown', 'No agents'],
])('leads with the worst health of %o', (counts, tone, word) => {
  const healthStates = Object.entries(counts).map(([value, count]) => ({ value, count }));
  expect(fleetHealth({ total: 4, healthStates })).toEqual({ tone, word });
});

it.each([
  [3, 0, { received: 9, sent: 9 }, 'Data is flowing'],
  [3, 1, { received: 9, sent: 6, failed: 3 }, '1 agent dropping data'],
  [3, 0, { received: 9, sent: 8, refused: 1 }, 'Some data is not getting through'],
  [3, 0, { received: 9 }, 'Receiving, but sending nothing'],
  [3, 0, {}, 'No traffic'],
  [0, 0, {}, 'No agent reports its rates'],
])(
  'with %i reporting, %i dropping and %o says "%s"',
  (agentsReporting, agentsDropping, rates, word) => {
    const signal = {
      signal: 'logs',
      received: 0,
      refused: 0,
      sent: 0,
      failed: 0,
      ...rates,
    } as const;
    const totals = {
      signals: [signal],
      queueSize: 0,
      queueCapacity: 0,
      memoryBytes: 0,
      cpuCores: 0,
    };
    expect(flowStatus({ agentsReporting, agentsDropping, totals }).word).toBe(word);
  },
);

it('does not say that data is flowing while one signal is no longer exported', () => {
  const signals = [{ signal: 'metrics' as const, received: 9, refused: 0, sent: 9, failed: 0 }];
  const totals = { signals, queueSize: 0, queueCapacity: 0, memoryBytes: 0, cpuCores: 0 };
  expect(
    flowStatus({ agentsReporting: 3, agentsDropping: 0, totals }, [
      { code: 'export_stopped', title: 'no logs exported', text: '', details: [] },
    ]),
  ).toEqual({ tone: 'failed', word: 'No logs exported' });
});

it('says that nothing is lost only while no agent drops data', () => {
  const dropping = {
    since: '',
    componentKind: 'exporter',
    componentId: 'otlp',
    signal: 'logs',
    reason: 'queue_stalled',
    queued: true,
    message: 'nothing is lost so far',
  } as const;
  const flow = { agentsDropping: 1, agentsQueued: 1, topAgents: [{ dropping }] };
  expect(queueNote(flow)).toBe(dropping.message);
  expect(queueNote({ ...flow, agentsDropping: 2 })).toBeUndefined();
});
