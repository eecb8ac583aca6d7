import type { RolloutSummary, RolloutWave, WaveCheck } from '../../shared/api/types';
import { assertNever } from '../../shared/lib/assertNever';
import { plural } from '../../shared/lib/numbers';
import { waveStatus } from '../../shared/lib/rollouts';
import { sentence } from '../../shared/lib/sentence';
import type { StatusWord } from '../../shared/lib/status';
import { durationText } from '../../shared/lib/time';

export type CheckSample = WaveCheck['samples'][number];

export function checkStatus({ state, samples }: WaveCheck): StatusWord {
  switch (state) {
    case 'pending':
      return samples.length > 0
        ? { tone: 'offline', word: 'Stopped' }
        : { tone: 'unknown', word: 'Not started' };
    case 'checking':
      return { tone: 'progressing', word: 'Checking' };
    case 'passed':
      return samples.at(-1)?.verdict === 'no_data'
        ? { tone: 'unknown', word: 'Unproven' }
        : { tone: 'ok', word: 'Passed' };
    case 'failed':
      return { tone: 'failed', word: 'Failed' };
    case 'overridden':
      return { tone: 'offline', word: 'Overridden' };
    default:
      return assertNever(state);
  }
}

export const VERDICTS: Record<CheckSample['verdict'], StatusWord> = {
  pass: { tone: 'ok', word: 'Passed' },
  fail: { tone: 'failed', word: 'Failed' },
  no_data: { tone: 'unknown', word: 'No data' },
  error: { tone: 'attention', word: 'No response' },
};

/** How a wave is: what its checks say counts more than that all of its agents are done. */
export function waveWord(wave: RolloutWave, rollout: RolloutSummary['status']): StatusWord {
  const word = waveStatus(wave.status, rollout);
  const has = (state: WaveCheck['state']) => wave.checks?.some((check) => check.state === state);
  if (has('failed') && wave.status !== 'completed') return { tone: 'failed', word: 'Check failed' };
  if (wave.status === 'completed' && wave.counts.succeeded === 0) {
    return wave.counts.rolledBack > 0
      ? { tone: 'offline', word: 'Rolled back' }
      : { tone: 'attention', word: 'No agent succeeded' };
  }
  return word.tone === 'progressing' && has('checking') ? { ...word, word: 'Checking' } : word;
}

const WORST_FIRST: readonly WaveCheck['state'][] = [
  'failed',
  'checking',
  'pending',
  'overridden',
  'passed',
];

export function worstFirst(checks: readonly WaveCheck[]): WaveCheck[] {
  const rank = (check: WaveCheck) => WORST_FIRST.indexOf(check.state);
  return [...checks].sort((one, other) => rank(one) - rank(other));
}

/** Where a check stands, with the seconds until it asks again. */
export function checkText(check: WaveCheck, now: number): string {
  if (check.state !== 'checking') return sentence(check.text);
  const { passes, passesNeeded, nextAt, samples } = check;
  const left = nextAt ? Date.parse(nextAt) - now : undefined;
  const next =
    left === undefined ? '' : left > 0 ? `, next in ${durationText(left)}` : ', checking now';
  const last = samples.at(-1);
  const trouble = last && last.verdict !== 'pass' && last.text ? `${sentence(last.text)}. ` : '';
  return `${trouble}${passes} of ${plural(passesNeeded, 'pass', 'passes')}${next}`;
}

const short = new Intl.NumberFormat('en', { maximumSignificantDigits: 3, notation: 'compact' });
const exact = new Intl.NumberFormat('en', { maximumSignificantDigits: 6 });

/** A measured number for people: `0.0213`, `1.24M`. */
export const shortNumber = (value: number) => short.format(value);
export const exactNumber = (value: number) => exact.format(value);

/** Positions are shares of a square of 100, from its upper left corner. */
export type Plot = {
  /** Where the limit is, and whether what lies above it fails. */
  limit: { y: number; value: number; failsAbove: boolean } | undefined;
  before: { y: number; value: number } | undefined;
  points: { x: number; y: number; verdict: CheckSample['verdict'] }[];
  /** Where something was asked and no number came. */
  gaps: number[];
};

const SIDE = 100;
/** Free above the highest and below the lowest number, so that no dot is cut. */
const MARGIN = 12;

/** A place for every pass that is needed, so that one sees how many are left. */
export function plotOf(check: WaveCheck): Plot {
  const { kind, of, samples, comparison = '<=' } = check;
  const threshold = kind === 'pipeline' ? 0 : check.threshold;
  const before = of === 'ratio' ? 1 : check.before;
  const numberOf = (sample: CheckSample) =>
    of === 'ratio' ? sample.ratio : of === 'before' ? check.before : sample.value;
  const numbers = [0, threshold, before, ...samples.map(numberOf)].filter(
    (value) => value !== undefined,
  );
  const low = Math.min(...numbers);
  const range = Math.max(...numbers) - low || 1;
  const yOf = (value: number) => SIDE - MARGIN - ((value - low) / range) * (SIDE - 2 * MARGIN);
  const places = Math.max(samples.length, check.passesNeeded, 1);
  const points: Plot['points'] = [];
  const gaps: number[] = [];
  samples.forEach((sample, index) => {
    const value = numberOf(sample);
    const x = ((index + 0.5) / places) * SIDE;
    if (value === undefined) gaps.push(x);
    else points.push({ x, y: yOf(value), verdict: sample.verdict });
  });
  return {
    limit:
      threshold === undefined
        ? undefined
        : { y: yOf(threshold), value: threshold, failsAbove: comparison.startsWith('<') },
    before: before === undefined ? undefined : { y: yOf(before), value: before },
    points,
    gaps,
  };
}
