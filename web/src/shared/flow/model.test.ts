import { describe, expect, it } from 'vitest';
import { graphOf, pipeline, reported } from '../../../test-support/fake-api/flow.mjs';
import type { FlowComponent, Pipeline } from '../api/types';
import { atStepEnds, axisTop, pathsOf, periodOf } from './chart';
import { type Box, layoutOf, MIN_WIDTH, neighbour } from './layout';
import { lanesOf } from './model';
import { amountText } from './text';
import { troubleOf } from './trouble';

function lanes(pipelines: Pipeline[], components: FlowComponent[] = []) {
  return lanesOf(graphOf('desired', pipelines), { components, dropping: [], errorsSince: 0 });
}

const labels = (edges: { label: string | undefined }[] = []) => edges.map((edge) => edge.label);

describe('rates on edges', () => {
  const counters = [
    reported('receiver', 'otlp', 'logs', { accepted: 10 }),
    reported('processor', 'filter', 'logs', { accepted: 10, sent: 4 }),
    reported('exporter', 'out', 'logs', { sent: 14 }),
    reported('exporter', 'own', 'logs', { sent: 3, failed: 1 }),
  ];

  it("gives every pipeline the receiver's rate, and never splits an exporter's", () => {
    const [a, b] = lanes(
      [pipeline('logs/a', 'otlp > filter > out own'), pipeline('logs/b', 'otlp silent > > out')],
      counters,
    );
    expect(labels(a?.receivers)).toEqual(['10/s']);
    expect(labels(b?.receivers)).toEqual(['10/s', undefined]);
    expect(labels(a?.exporters)).toEqual([undefined, '1/s failed']);
    expect(a?.exporters[0]?.node.note).toBe('14/s out');
    expect(a?.exporters[1]?.node.trouble?.text).toBe('25 % of logs dropped');
    expect(a?.processors[0]?.note).toBe('−60 %');
  });

  it('keeps signals apart in a shared exporter', () => {
    const [logs, traces] = lanes(
      [pipeline('logs', 'otlp > > own'), pipeline('traces', 'otlp > > own')],
      counters,
    );
    expect(logs?.exporters[0]).toMatchObject({ rate: 3, failing: true });
    expect(traces?.exporters[0]).toMatchObject({ rate: undefined, failing: false });
  });

  it('shows none where a reference, a shared processor or other agents could add to the counter', () => {
    const [a] = lanes(
      [pipeline('logs/a', '?otlp > filter > out'), pipeline('logs/b', 'otlp > filter > $X')],
      counters,
    );
    expect([a?.receivers[0]?.rate, a?.processors[0]?.note, a?.exporters[0]?.rate]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
  });
});

it('orders pipelines along their connectors, also in a cycle', () => {
  const [first, second] = lanes([pipeline('logs', '*c > > out'), pipeline('traces', 'in > > *c')]);
  expect([first?.exporters[0]?.node.note, second?.receivers[0]?.node.note]).toEqual([
    'to logs',
    'from traces',
  ]);
  expect(lanes([pipeline('logs', '*a > > *b'), pipeline('traces', '*b > > *a')])).toHaveLength(2);
});

it('marks only the edge when a rollout adds an existing receiver to another pipeline', () => {
  const [, b] = lanes([
    pipeline('logs/a', 'otlp > > out'),
    pipeline('logs/b', '+otlp +new > > out'),
  ]);
  expect(b?.receivers.map(({ member, node }) => [member.change, node.change])).toEqual([
    ['added', undefined],
    ['added', 'added'],
  ]);
});

it('marks a stalled queue and a recent error, but not an old error', () => {
  const lastError = {
    time: '2026-01-01T00:00:00Z',
    agentId: '',
    message: 'Exporting failed. Dropping data.: connection refused',
    cause: 'connection refused',
  };
  const component = { ...reported('exporter', 'out', 'logs', { queueSize: 9 }), lastError };
  const flow = { components: [component], dropping: [], errorsSince: 0 };
  const stalled = {
    since: '',
    componentKind: 'exporter',
    componentId: 'out',
    signal: 'logs',
    reason: 'queue_stalled',
    message: '',
  } as const;
  expect(troubleOf(component, flow)).toMatchObject({
    tone: 'attention',
    cause: 'connection refused',
  });
  expect(troubleOf(component, { ...flow, dropping: [stalled] })?.tone).toBe('failed');
  expect(troubleOf(component, { ...flow, errorsSince: Date.parse('2026-01-02') })).toBeUndefined();
});

describe('the layout', () => {
  function randomLanes(seed: number) {
    let state = seed;
    const below = (limit: number) => {
      state = (state * 48_271) % 2_147_483_647;
      return state % limit;
    };
    const some = (type: string, least: number) => {
      const numbers = Array.from({ length: least + below(8) }, () => below(20));
      return [...new Set(numbers)].map((each) => `${type}/${'x'.repeat(each * 3)}`).join(' ');
    };
    return lanes(
      Array.from({ length: 1 + below(10) }, (_, index) =>
        pipeline(`logs/${index}`, `${some('in', 1)} > ${some('step', 0)} > ${some('out', 1)}`),
      ),
    );
  }
  const overlap = (a: Box, b: Box) =>
    a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

  it('has no overlap and stays inside its width, for up to 10 pipelines', () => {
    for (let seed = 1; seed <= 60; seed++) {
      const width = MIN_WIDTH + ((seed * 97) % 900);
      const { nodes, lanes: placed, height } = layoutOf(randomLanes(seed), width);
      const outside = [...nodes, ...placed].filter(
        (box) =>
          box.x < 0 || box.y < 0 || box.x + box.width > width || box.y + box.height > height + 0.01,
      );
      const colliding = [nodes, placed].flatMap((boxes: Box[]) =>
        boxes.filter((a) => boxes.some((b) => a !== b && overlap(a, b))),
      );
      expect([...outside, ...colliding], `seed ${seed}`).toEqual([]);
    }
  });

  it('lets the arrow keys reach every component', () => {
    for (let seed = 1; seed <= 60; seed++) {
      const { nodes } = layoutOf(randomLanes(seed), 1100);
      const reached = new Set(nodes.slice(0, 1));
      for (const from of reached) {
        for (const key of ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown']) {
          reached.add(neighbour(nodes, from, key) ?? from);
        }
      }
      expect(reached.size, `seed ${seed}`).toBe(nodes.length);
    }
  });
});

it('leaves a gap in a chart where reports are missing', () => {
  const samples = [0, 10, 50].map((time) => ({ time, received: 0, sent: 5, failed: 0 }));
  expect(pathsOf(samples, 'sent', { from: 0, to: 100, step: 10 }, 10).line).toBe(
    'M0.00 50.00L10.00 50.00h0M50.00 50.00h0',
  );
  expect([0.01, 1, 9.9, 1200].map(axisTop)).toEqual([0.2, 2, 12, 2000]);
});

it('starts a chart shortly before the first report, and draws an average at the end of its step', () => {
  const totals = { signals: [], queueSize: 0, queueCapacity: 0, memoryBytes: 0, cpuCores: 0 };
  const at = (minute: number) => new Date(minute * 60_000).toISOString();
  const startFor = (first: number) =>
    periodOf({ from: at(0), to: at(60), stepSeconds: 60, points: [{ time: at(first), totals }] })
      .from;
  expect([startFor(1), startFor(50)]).toEqual([0, 47 * 60_000]);
  const points = [58, 59].map((minute) => ({ time: at(minute), totals }));
  const drawn = atStepEnds({ from: at(0), to: at(59.5), stepSeconds: 60, points });
  expect(drawn.map(({ time }) => time)).toEqual([at(59), at(59.5)]);
});

it('shortens rates', () => {
  expect([0, 0.01, 0.44, 9.97, 999.6, 12_345, 2.5e6].map(amountText).join(' ')).toBe(
    '0 <0.1 0.4 10 1k 12k 2.5M',
  );
});
