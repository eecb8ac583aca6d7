import { countText } from '../../shared/lib/numbers';
import { Button } from '../../shared/ui/Button';
import styles from './Records.module.css';
import type { RankedMetric, RecordAction } from './types';

/** The metrics with the most series. Each name opens the form that drops the metric or label. */
export function MetricRanking({
  metrics,
  onAction,
}: {
  metrics: readonly RankedMetric[];
  onAction: (action: RecordAction) => void;
}) {
  if (metrics.length === 0) return null;
  const button = (text: string, action: RecordAction) => (
    <Button key={text} variant="quiet" title={action.title} onClick={() => onAction(action)}>
      {text}
    </Button>
  );
  return (
    <table className={styles.ranking} aria-label="Metrics with the most series">
      <thead>
        <tr>
          <th scope="col">Metric to drop</th>
          <th scope="col">Series</th>
          <th scope="col">Label to drop (values)</th>
        </tr>
      </thead>
      <tbody>
        {metrics.map(({ name, count, labels, drop }) => (
          <tr key={name}>
            <td>{button(name, drop)}</td>
            <td>{countText(count)}</td>
            <td>
              {labels.map((label) =>
                button(`${label.name} (${countText(label.count)})`, label.drop),
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
