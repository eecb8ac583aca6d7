import { describe, expect, it } from 'vitest';
import {
  checksFailed,
  checksToCome,
  checksUnderWay,
} from '../../../test-support/fake-api/checks.mjs';
import type { WaveCheck } from '../../shared/api/types';
import { checkStatus, checkText, plotOf, shortNumber, worstFirst } from './checks';

const named = (checks: WaveCheck[], name: string) => {
  const found = checks.find((check) => check.name === name);
  if (!found) throw new Error(name);
  return found;
};

const now = Date.parse('2026-11-30T12:00:00Z');
const refused: WaveCheck = {
  ...named(checksUnderWay(), 'refused'),
  nextAt: '2026-11-30T12:00:40Z',
};

it('calls a pass without data unproven', () => {
  const passed: WaveCheck = { ...refused, state: 'passed' };
  const samples: WaveCheck['samples'] = [{ at: '2026-11-30T11:59:00Z', verdict: 'no_data' }];
  expect(checkStatus(passed).word).toBe('Passed');
  expect(checkStatus({ ...passed, samples }).word).toBe('Unproven');
});

describe('the text of a check', () => {
  it('counts the passes and the seconds until it asks again', () => {
    expect(checkText(refused, now)).toBe('2 of 3 passes, next in 40 s');
    expect(checkText(refused, now + 41_000)).toBe('2 of 3 passes, checking now');
  });

  it('says first why the last answer did not count', () => {
    const at = '2026-11-30T11:59:00Z';
    const samples: WaveCheck['samples'] = [
      { at, verdict: 'error', text: 'Prometheus answered 503' },
    ];
    expect(checkText({ ...refused, passes: 0, samples }, now)).toBe(
      'Prometheus answered 503. 0 of 3 passes, next in 40 s',
    );
  });

  it('is that of the server when it is over', () => {
    expect(checkText(named(checksFailed(), 'volume'), now)).toBe('Ratio 0.49 is not >= 0.8');
  });
});

it('shows what failed before all else', () => {
  expect(worstFirst(checksFailed()).map((check) => check.name)).toEqual(['volume', 'refused']);
});

describe('the chart of a check', () => {
  it('has failures on the wrong side of the limit, and a gap without a number', () => {
    const { limit, points, gaps } = plotOf(refused);
    expect(limit?.failsAbove).toBe(true);
    expect(points.map(({ y }) => y < (limit?.y ?? 0))).toEqual([false, true, false, false]);
    expect(points.map(({ verdict }) => verdict)).toEqual(['pass', 'fail', 'pass', 'pass']);
    expect(gaps).toEqual([50]);
  });

  it('compares ratios with what was before the wave', () => {
    const { limit, before, points } = plotOf(named(checksFailed(), 'volume'));
    expect(limit?.failsAbove).toBe(false);
    expect(before?.value).toBe(1);
    expect(points.every(({ y }) => y > (limit?.y ?? 100))).toBe(true);
  });

  it('leaves room for the passes that are to come', () => {
    const [only] = refused.samples;
    expect(plotOf({ ...refused, samples: only ? [only] : [] }).points[0]?.x).toBeCloseTo(100 / 6);
  });

  it('can be drawn when all numbers are the same, and when there is none', () => {
    const errors = named(checksUnderWay(), 'errors');
    expect(plotOf(errors).points.every(({ y }) => Number.isFinite(y))).toBe(true);
    expect(plotOf(named(checksToCome(), 'refused')).points).toEqual([]);
  });
});

it('writes measured numbers in short', () => {
  expect([0.0213456, 0, 3.2, 1_240_000].map(shortNumber)).toEqual(['0.0213', '0', '3.2', '1.24M']);
});
