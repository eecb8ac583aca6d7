import type { PointerEvent } from 'react';
import { usePreferences } from '../lib/preferences';
import { absoluteText } from '../lib/time';
import styles from './Charts.module.css';
import { axisTop, type Period, pathsOf, peakOf, type Sample, SERIES, sampleAt, xOf } from './chart';
import { amountText, itemsOf, rateText } from './text';

/** A rollout on the time axis. Only the rollouts in the list below the charts have a number. */
export type Marker = { id: string; time: number; number: number | undefined };

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;

export function SignalChart({
  signal,
  samples,
  period,
  markers,
  pointed,
  onPoint,
}: {
  signal: string;
  samples: readonly Sample[];
  period: Period;
  markers: readonly Marker[];
  /** The time under the pointer, in this chart or one beside it. */
  pointed: number | undefined;
  onPoint: (time: number | undefined) => void;
}) {
  const { zone } = usePreferences();
  const top = axisTop(peakOf(samples));
  const shown = pointed === undefined ? samples.at(-1) : sampleAt(samples, pointed, period.step);
  const span = period.to - period.from;
  // Of `2026-11-30 14:02:11`: the date for long periods, the seconds for short ones.
  const timeText = (time: number) =>
    absoluteText(time, zone).slice(span > DAY ? 5 : 11, span < 5 * MINUTE ? 19 : 16);
  const point = (event: PointerEvent) => {
    const { left, width } = event.currentTarget.getBoundingClientRect();
    onPoint(period.from + ((event.clientX - left) / width) * span);
  };
  const peakFailed = samples.reduce((peak, each) => Math.max(peak, each.failed), 0);
  return (
    <figure className={styles.chart} data-signal={signal}>
      <figcaption>
        <h3>{signal}</h3>
        <span>
          {itemsOf(signal)}, {shown ? timeText(shown.time) : 'no report'}
        </span>
        <dl>
          {SERIES.map((series) => (
            <div key={series} data-series={series} data-some={Boolean(shown?.[series])}>
              <dt>{series}</dt>
              <dd>{shown ? rateText(shown[series]) : '–'}</dd>
            </div>
          ))}
        </dl>
      </figcaption>
      <div className={styles.values} aria-hidden="true">
        {[top, top / 2, 0].map((value) => (
          <span key={value}>{amountText(value)}</span>
        ))}
      </div>
      <div
        className={styles.plot}
        onPointerMove={point}
        onPointerDown={point}
        onPointerLeave={() => onPoint(undefined)}
      >
        <svg
          viewBox="0 0 100 100"
          preserveAspectRatio="none"
          role="img"
          aria-label={`${signal} over time: peak ${rateText(peakOf(samples))}, peak failed ${rateText(peakFailed)}`}
        >
          <path className={styles.grid} d="M0 0H100M0 50H100M0 100H100" />
          {SERIES.filter((series) => series !== 'failed' || peakFailed > 0).map((series) => {
            const { line, area } = pathsOf(samples, series, period, top);
            return (
              <g key={series} data-series={series}>
                {series !== 'received' && <path className={styles.area} d={area} />}
                <path d={line} />
                {shown && (
                  <path className={styles.dot} d={pathsOf([shown], series, period, top).line} />
                )}
              </g>
            );
          })}
          {markers.map(({ id, time }) => (
            <path key={id} className={styles.marker} d={`M${xOf(time, period)} 0V100`} />
          ))}
          {pointed !== undefined && (
            <path className={styles.cursor} d={`M${xOf(shown?.time ?? pointed, period)} 0V100`} />
          )}
        </svg>
        {markers.map(
          ({ id, time, number }) =>
            number && (
              <span
                key={id}
                className={styles.number}
                style={{ left: `${xOf(time, period)}%` }}
                aria-hidden="true"
              >
                {number}
              </span>
            ),
        )}
      </div>
      <div className={styles.times} aria-hidden="true">
        {[0, 0.5, 1].map((share) => (
          <span key={share}>{timeText(period.from + share * span)}</span>
        ))}
      </div>
    </figure>
  );
}
