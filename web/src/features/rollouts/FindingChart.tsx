import type { AnalysisFinding } from '../../shared/api/types';
import { usePreferences } from '../../shared/lib/preferences';
import { absoluteText } from '../../shared/lib/time';
import { ScrollArea } from '../../shared/ui/ScrollArea';
import { AbsoluteTime } from '../../shared/ui/Time';
import table from '../../shared/ui/table.module.css';
import styles from './FindingChart.module.css';
import { controlMean, findingPlot, valueText } from './findingPlot';

/** These have no series of their own, so the server sends the exported items. */
const SHOWN_BY_EXPORTS: readonly string[] = [
  'new_warning',
  'crash_loop',
  'reports_stopped',
  'pipeline_changed',
];

const MEASURES: Record<NonNullable<AnalysisFinding['unit']>, string> = {
  items_per_second: 'Items per second',
  bytes_per_second: 'Bytes per second',
  percent: 'Share of items that do not get through',
  queue_size: 'Queue size',
  bytes: 'Memory',
  cores: 'CPU',
};

function measureOf({ code, unit }: AnalysisFinding) {
  if (SHOWN_BY_EXPORTS.includes(code)) return 'Exported items per second';
  if (code === 'contents_changed') return 'Share of the sampled logs';
  if (unit === 'percent' && /^(volume|output)_/.test(code))
    return 'Share of items that the processor passes on';
  return unit && MEASURES[unit];
}

function lineNames({ code, hosts }: AnalysisFinding) {
  return code === 'senders_failing'
    ? { changed: hosts[0] ?? 'Sender', control: 'Other senders', peer: 'other sender' }
    : { changed: hosts[0] ?? 'Changed host', control: 'Unchanged agents', peer: 'unchanged agent' };
}

/** The first host of a finding against the agents without the change. Absent without figures. */
export function FindingChart({ finding }: { finding: AnalysisFinding }) {
  const { zone } = usePreferences();
  const { series, unit } = finding;
  const names = lineNames(finding);
  const last = series.at(-1);
  if (!last) return null;
  const plot = findingPlot(finding);
  const control = controlMean(finding);
  const scale = plot.controlMax ? ` (own scale, 0 to ${valueText(plot.controlMax, unit)})` : '';
  const changedText = `${names.changed}: ${valueText(finding.after ?? last.changed, unit)}`;
  const controlText =
    control === undefined
      ? `No ${names.peer} to compare with`
      : `${names.control}: ${valueText(control, unit)}${scale}`;
  const clock = (at: number) => absoluteText(at, zone).slice(11, 19);
  return (
    <div className={styles.chart} data-severity={finding.severity}>
      <strong>{measureOf(finding)}</strong>
      <p className={styles.legend}>
        <span data-line="changed">{changedText}</span>
        <span data-line={control === undefined ? undefined : 'control'}>{controlText}</span>
        {plot.changeX !== undefined && <span data-line="period">With the change</span>}
      </p>
      <div className={styles.plot}>
        <div className={styles.scale} aria-hidden="true">
          <span>{plot.max > 0 && valueText(plot.max, unit)}</span>
          <span>0</span>
        </div>
        <svg
          viewBox="0 0 100 100"
          preserveAspectRatio="none"
          role="img"
          aria-label={`Canary against control. ${changedText}. ${controlText}`}
        >
          {plot.changeX !== undefined && (
            <rect x={plot.changeX} width={100 - plot.changeX} height="100" />
          )}
          <path className={styles.changed} d={plot.changed} />
          <path className={styles.control} d={plot.control} />
        </svg>
        <div className={styles.times} aria-hidden="true">
          <span>{clock(plot.from)}</span>
          <span>{clock(plot.to)}</span>
        </div>
      </div>
      <Values finding={finding} />
    </div>
  );
}

function Values({ finding }: { finding: AnalysisFinding }) {
  const { id, series, unit } = finding;
  const names = lineNames(finding);
  return (
    <details>
      <summary>Values</summary>
      <ScrollArea label={`Values of ${id}`} className={styles.values}>
        <table className={table.table}>
          <thead>
            <tr>
              <th scope="col">Time</th>
              <th scope="col">{names.changed}</th>
              <th scope="col">{names.control}</th>
            </tr>
          </thead>
          <tbody>
            {series.toReversed().map(({ at, changed, control }) => (
              <tr key={at}>
                <td>
                  <AbsoluteTime at={at} />
                </td>
                <td>{valueText(changed, unit)}</td>
                <td>{control === undefined ? '–' : valueText(control, unit)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </ScrollArea>
    </details>
  );
}
