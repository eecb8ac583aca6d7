import { expect, it } from 'vitest';
import { reported } from '../../../test-support/fake-api/flow.mjs';
import { failuresOf, troubleOf } from './trouble';

it.each([
  ['"filelog" alias is deprecated; use "file_log" instead', undefined],
  ['Exporting failed. Dropping data.: HTTP Status Code 410, this API is deprecated', 'attention'],
  ['Failed to open file', 'attention'],
])('gives a component that logged %s the tone %s', (message, tone) => {
  const lastError = { time: '2026-01-01T00:00:00Z', agentId: '', message, cause: message };
  const component = { ...reported('receiver', 'filelog', 'logs', { accepted: 9 }), lastError };
  expect(
    troubleOf(component, { components: [component], dropping: [], errorsSince: 0 })?.tone,
  ).toBe(tone);
});

it.each([
  [
    'failed to start "otlp/in" receiver: listen tcp :22: bind: permission denied',
    'receiver/otlp/in',
    'listen tcp :22: bind: permission denied',
  ],
  [
    'failed to create "file_log" receiver for data type "metrics": telemetry type is not supported',
    'receiver/file_log',
    'telemetry type is not supported',
  ],
  [
    "processors::batch: 'Config' has invalid keys: timeoutt",
    'processor/batch',
    "'Config' has invalid keys: timeoutt",
  ],
  [
    'exporters::otlp_http/out::sending_queue: too small',
    'exporter/otlp_http/out',
    'sending_queue: too small',
  ],
  [
    'processor:memory_limiter: data refused due to high memory usage',
    'processor/memory_limiter',
    'data refused due to high memory usage',
  ],
])('finds the component in: %s', (text, ref, cause) => {
  const agent = {
    hostname: 'web-1',
    state: 'config_failed',
    healthState: 'healthy',
    cause: `configuration failed: ${text}`,
  } as const;
  expect([...failuresOf([agent], false)]).toEqual([
    [ref, { tone: 'failed', text: 'config failed', cause, signals: [] }],
  ]);
});

it('marks nothing for a failure without a component, or for a cause that is no failure', () => {
  const agents = [
    {
      hostname: 'a',
      state: 'unhealthy',
      healthState: 'unhealthy',
      cause: 'unhealthy: Agent process exited unexpectedly',
    },
    {
      hostname: 'b',
      state: 'config_differs',
      healthState: 'healthy',
      cause: 'differs at receivers::otlp::endpoint',
    },
  ] as const;
  expect(failuresOf(agents, true).size).toBe(0);
});

it('calls data queued, with the time until the first queue is full, unless an agent loses some', () => {
  const component = reported('exporter', 'otlp', 'logs', {});
  const stalled = {
    since: '',
    componentKind: 'exporter',
    componentId: 'otlp',
    signal: 'logs',
    reason: 'queue_stalled',
    message: '',
  } as const;
  const queued = [300, 12.5].map((minutes) => ({
    ...stalled,
    queued: true,
    fullAt: new Date(Date.now() + minutes * 60_000).toISOString(),
  }));
  const flow = { components: [component], dropping: queued, errorsSince: 0 };
  expect(troubleOf(component, flow)).toMatchObject({
    tone: 'attention',
    text: 'queued, full in 12 min',
  });
  expect(
    troubleOf(component, { ...flow, dropping: [...queued, { ...stalled, silentLoss: true }] }),
  ).toMatchObject({ tone: 'failed', text: 'data is lost silently' });
});
