import type { WaveCheck } from '../../shared/api/types';
import styles from './CheckChart.module.css';
import { plotOf, shortNumber } from './checks';

/**
 * What a check measured, against its limit. Lines and dots keep their width, however wide the chart
 * is: a dot is a line without length. The table beside it has the numbers.
 */
export function CheckChart({ check }: { check: WaveCheck }) {
  const { limit, before, points, gaps } = plotOf(check);
  const last = check.samples.at(-1);
  const value = check.of === 'ratio' ? last?.ratio : last?.value;
  const legend: [kind: string, text: string][] = [];
  if (limit) legend.push(['limit', `limit ${shortNumber(limit.value)}`]);
  if (check.of === 'ratio') legend.push(['before', 'same as before the wave']);
  else if (before) legend.push(['before', `${shortNumber(before.value)} before the wave`]);
  if (value !== undefined) {
    const when = check.state === 'checking' ? 'now' : 'at the end';
    legend.push(['value', `${shortNumber(value)} ${when}`]);
  }
  return (
    <figure className={styles.chart}>
      <svg
        viewBox="0 0 100 100"
        preserveAspectRatio="none"
        role="img"
        aria-label={`${check.name}: ${legend.map(([, text]) => text).join(', ')}`}
      >
        {limit && (
          <rect
            className={styles.refused}
            width="100"
            y={limit.failsAbove ? 0 : limit.y}
            height={limit.failsAbove ? limit.y : 100 - limit.y}
          />
        )}
        {before && <path className={styles.before} d={`M0 ${before.y}H100`} />}
        {limit && <path className={styles.limit} d={`M0 ${limit.y}H100`} />}
        {points.length > 1 && (
          <path className={styles.line} d={`M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`} />
        )}
        {points.map(({ x, y, verdict }) => (
          <path key={x} className={styles.dot} data-verdict={verdict} d={`M${x} ${y}h0`} />
        ))}
        {gaps.map((x) => (
          <path key={x} className={styles.gap} d={`M${x} 100v-14`} />
        ))}
      </svg>
      <figcaption>
        {legend.map(([kind, text]) => (
          <span key={kind} data-kind={kind}>
            {text}
          </span>
        ))}
      </figcaption>
    </figure>
  );
}
