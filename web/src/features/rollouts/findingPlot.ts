import type { AnalysisFinding } from '../../shared/api/types';
import { perDayText } from '../../shared/flow/bytes';
import { amountText, rateText } from '../../shared/flow/text';

type Point = AnalysisFinding['series'][number];

const MIB = 2 ** 20;

export function valueText(value: number, unit: AnalysisFinding['unit']): string {
  switch (unit) {
    case 'items_per_second':
      return rateText(value);
    case 'bytes_per_second':
      return perDayText(value);
    case 'percent':
      return `${amountText(value)} %`;
    case 'bytes':
      return `${Math.round(value / MIB)} MiB`;
    case 'cores':
      return `${Number(value.toPrecision(2))} cores`;
    default:
      return amountText(value);
  }
}

type Plotted = Pick<AnalysisFinding, 'series' | 'changedAt' | 'unit'>;

/** The mean of the unchanged agents since the change: one period can fall between two scrapes. */
export function controlMean({ series, changedAt }: Plotted): number | undefined {
  const values = series
    .filter(({ at }) => !changedAt || Date.parse(at) > Date.parse(changedAt))
    .flatMap(({ control }) => control ?? []);
  return values.length === 0 ? undefined : values.reduce((sum, each) => sum + each) / values.length;
}

/**
 * The lines of a finding in a box of 100 by 100, with zero at the bottom. Needs one point. Much
 * busier unchanged agents get a scale of their own, because they would flatten the changed host.
 */
export function findingPlot({ series, changedAt, unit }: Plotted) {
  const times = [...series.map(({ at }) => at), ...(changedAt ? [changedAt] : [])].map(Date.parse);
  const from = Math.min(...times);
  const to = Math.max(...times);
  const changedMax = Math.max(...series.map(({ changed }) => changed));
  const controlMax = Math.max(...series.map(({ control }) => control ?? 0));
  const isApart = unit !== 'percent' && changedMax > 0 && controlMax > 2 * changedMax;
  const max = isApart ? changedMax : Math.max(changedMax, controlMax);
  const x = (at: string) => Math.round(((Date.parse(at) - from) / (to - from || 1)) * 1000) / 10;
  // A period without a value is a gap. `h0` keeps a single point visible.
  const line = (pick: (point: Point) => number | undefined, top: number) =>
    series
      .map((point, index) => {
        const value = pick(point);
        if (value === undefined) return '';
        const previous = series[index - 1];
        const place = `${x(point.at)} ${Math.round((1 - value / (top || 1)) * 1000) / 10}`;
        return previous && pick(previous) !== undefined ? `L${place}` : `M${place}h0`;
      })
      .join('');
  return {
    from,
    to,
    max,
    changed: line((point) => point.changed, max),
    control: line((point) => point.control, isApart ? controlMax : max),
    controlMax: isApart ? controlMax : undefined,
    changeX: changedAt ? x(changedAt) : undefined,
  };
}
