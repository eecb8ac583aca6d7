import type { AnalysisFinding } from '../../shared/api/types';
import { amountText, rateText } from '../../shared/flow/text';

type Point = AnalysisFinding['series'][number];

const MIB = 2 ** 20;

export function valueText(value: number, unit: AnalysisFinding['unit']): string {
  switch (unit) {
    case 'items_per_second':
      return rateText(value);
    case 'percent':
      return `${amountText(value)}%`;
    case 'bytes':
      return `${Math.round(value / MIB)} MiB`;
    case 'cores':
      return `${Number(value.toPrecision(2))} cores`;
    default:
      return amountText(value);
  }
}

/** The lines of a finding in a box of 100 by 100, with zero at the bottom. Needs one point. */
export function findingPlot({ series, changedAt }: Pick<AnalysisFinding, 'series' | 'changedAt'>) {
  const times = [...series.map(({ at }) => at), ...(changedAt ? [changedAt] : [])].map(Date.parse);
  const from = Math.min(...times);
  const to = Math.max(...times);
  const max = Math.max(...series.flatMap(({ changed, control }) => [changed, control ?? 0]));
  const x = (at: string) => Math.round(((Date.parse(at) - from) / (to - from || 1)) * 1000) / 10;
  const y = (value: number) => Math.round((1 - value / (max || 1)) * 1000) / 10;
  // A period without a value is a gap. `h0` keeps a single point visible.
  const line = (pick: (point: Point) => number | undefined) =>
    series
      .map((point, index) => {
        const value = pick(point);
        if (value === undefined) return '';
        const previous = series[index - 1];
        const place = `${x(point.at)} ${y(value)}`;
        return previous && pick(previous) !== undefined ? `L${place}` : `M${place}h0`;
      })
      .join('');
  return {
    from,
    to,
    max,
    changed: line((point) => point.changed),
    control: line((point) => point.control),
    changeX: changedAt ? x(changedAt) : undefined,
  };
}
