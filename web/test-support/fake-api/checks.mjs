// Checks of waves: what Prometheus measured while a rollout of the stand-in waited.
import { ago } from './data.mjs';

/**
 * @typedef {import('../../src/shared/api/types').WaveCheck} WaveCheck
 * @typedef {WaveCheck['samples'][number]} Sample
 */

const MINUTE = 60_000;

/**
 * One sample a minute, the last one 20 seconds ago.
 * @param {readonly (number | undefined)[]} values @param {number} threshold @returns {Sample[]}
 */
function samplesOf(values, threshold) {
  return values.map((value, index) => ({
    at: ago(20_000 + (values.length - 1 - index) * MINUTE),
    ...(value === undefined
      ? { verdict: 'error', text: 'Prometheus answered 503' }
      : { value, verdict: value <= threshold ? 'pass' : 'fail' }),
  }));
}

/** @param {string} metric @param {string} hosts */
const rate = (metric, hosts) => `sum(rate(${metric}{host_name=~"${hosts}"}[5m]))`;

/** @param {string} name @param {string} metric @returns {WaveCheck} */
function pending(name, metric) {
  return {
    name,
    kind: 'prometheus',
    state: 'pending',
    condition: 'value <= 0.1',
    of: 'value',
    comparison: '<=',
    threshold: 0.1,
    query: rate(metric, '[[ hosts ]]'),
    passes: 0,
    passesNeeded: 3,
    text: "starts when the wave's agents are ready",
    samples: [],
  };
}

const refused = pending('refused', 'otelcol_receiver_refused_log_records_total');
const failures = pending('exporter-failures', 'otelcol_exporter_send_failed_log_records_total');

/** @returns {WaveCheck[]} */
export function checksToCome() {
  return [refused, failures];
}

/** One that still asks, one that passed, and one without Prometheus. @returns {WaveCheck[]} */
export function checksUnderWay() {
  return [
    {
      ...refused,
      state: 'checking',
      passes: 2,
      before: 0.04,
      nextAt: ago(-40_000),
      timeoutAt: ago(-9 * MINUTE),
      text: '2 of 3 passes',
      samples: samplesOf([0.08, 0.14, undefined, 0.06, 0.05], 0.1),
    },
    {
      ...failures,
      state: 'passed',
      passes: 3,
      before: 0,
      text: '3 passes in a row',
      samples: samplesOf([0, 0, 0], 0.1),
    },
    {
      name: 'errors',
      kind: 'pipeline',
      state: 'passed',
      condition: 'no new errors',
      passes: 2,
      passesNeeded: 2,
      text: 'no new errors',
      samples: samplesOf([0, 0], 0),
    },
  ];
}

/** Half of the logs are lost, with every collector healthy. @returns {WaveCheck[]} */
export function checksFailed() {
  return [
    {
      ...refused,
      state: 'passed',
      passes: 3,
      text: '3 passes in a row',
      samples: samplesOf([0, 0, 0], 0.1),
    },
    {
      name: 'volume',
      kind: 'prometheus',
      state: 'failed',
      condition: 'ratio >= 0.8',
      of: 'ratio',
      comparison: '>=',
      threshold: 0.8,
      query: rate('otelcol_exporter_sent_log_records_total', 'windows-hosts-001|windows-hosts-002'),
      passes: 0,
      passesNeeded: 3,
      before: 1_240,
      text: 'ratio 0.49 is not >= 0.8',
      samples: [0.61, 0.52, 0.5, 0.49].map((ratio, index) => ({
        at: ago((30 - index) * MINUTE),
        value: 1_240 * ratio,
        ratio,
        verdict: 'fail',
      })),
    },
  ];
}
