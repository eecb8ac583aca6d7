import type { FlowPoint, FlowSeries } from '../api/types';

/** Epoch milliseconds. Points further apart than `step` are not joined. */
export type Period = { from: number; to: number; step: number };

/** The range of a series, without the time before its first report: a new fleet fills the chart. */
export function periodOf({ from, to, stepSeconds, points }: FlowSeries): Period {
  const step = stepSeconds * 1000;
  const first = Date.parse(points[0]?.time ?? from);
  return { from: Math.max(Date.parse(from), first - 3 * step), to: Date.parse(to), step };
}

/** Each average at the end of its step, so that an effect is never drawn before its rollout. */
export function atStepEnds({ to, stepSeconds, points }: FlowSeries): FlowPoint[] {
  return points.map(({ time, totals }) => {
    const end = Math.min(Date.parse(time) + stepSeconds * 1000, Date.parse(to));
    return { time: new Date(end).toISOString(), totals };
  });
}

/** `failed` includes refused items. It is not always a loss: a client or a stored queue may retry. */
export const SERIES = ['received', 'sent', 'failed'] as const;
export type Sample = { time: number } & Record<(typeof SERIES)[number], number>;

const SIGNALS = ['logs', 'metrics', 'traces', 'profiles'] as const;

/** The signals that had any traffic. A report without a signal counts as zero for it. */
export function samplesOf(points: readonly FlowPoint[]): [signal: string, samples: Sample[]][] {
  return SIGNALS.map((signal): [string, Sample[]] => [
    signal,
    points.map(({ time, totals }) => {
      const rates = totals.signals.find((each) => each.signal === signal);
      return {
        time: Date.parse(time),
        received: rates?.received ?? 0,
        sent: rates?.sent ?? 0,
        failed: rates ? rates.refused + rates.failed : 0,
      };
    }),
  ]).filter(([, samples]) => peakOf(samples) > 0);
}

export function peakOf(samples: readonly Sample[]): number {
  return samples.reduce((peak, each) => Math.max(peak, each.received, each.sent, each.failed), 0);
}

/** The top of the axis: a round number above the peak, whose half is round too. */
export function axisTop(peak: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(peak, 0.1)));
  return power * ([2, 3, 4, 6, 8, 10].find((factor) => factor * power >= peak * 1.05) ?? 12);
}

/** From 0 to 100. */
export function xOf(time: number, { from, to }: Period): number {
  return Math.min(100, Math.max(0, ((time - from) / Math.max(1, to - from)) * 100));
}

/** Paths in a box of 100 by 100. A period without reports is a gap, not a zero. */
export function pathsOf(
  samples: readonly Sample[],
  series: (typeof SERIES)[number],
  period: Period,
  top: number,
): { line: string; area: string } {
  const runs: { x: string; y: string }[][] = [];
  samples.forEach((sample, index) => {
    const previous = samples[index - 1];
    // A red line along the axis would suggest a loss where there is none.
    const hidden =
      series === 'failed' && !(previous?.failed || sample.failed || samples[index + 1]?.failed);
    const gap = !previous || sample.time - previous.time > period.step * 1.5;
    if (gap || hidden) runs.push([]);
    if (hidden) return;
    const y = 100 - (sample[series] / top) * 100;
    runs.at(-1)?.push({ x: xOf(sample.time, period).toFixed(2), y: y.toFixed(2) });
  });
  const through = (run: { x: string; y: string }[]) => run.map(({ x, y }) => `${x} ${y}`).join('L');
  const drawn = runs.filter((run) => run.length > 0);
  return {
    // A line without length is a dot.
    line: drawn.map((run) => `M${through(run)}h0`).join(''),
    area: drawn.map((run) => `M${run[0]?.x} 100L${through(run)}V100Z`).join(''),
  };
}

/** The sample under the pointer, if there is one within a step. */
export function sampleAt(
  samples: readonly Sample[],
  time: number,
  step: number,
): Sample | undefined {
  const distance = (sample: Sample) => Math.abs(sample.time - time);
  return samples
    .filter((each) => distance(each) <= step)
    .sort((a, b) => distance(a) - distance(b))[0];
}
