import type { FlowTotals } from '../api/types';
import { coverageText, perDayText } from './bytes';
import styles from './Rates.module.css';
import { itemsOf, rateText } from './text';

/** Throughput in a list: items sent and failed per second, and bytes where they are measured. `totals` is absent without reports. */
export function Rates({ totals }: { totals: FlowTotals | undefined }) {
  if (!totals) return <span className={styles.muted}>no reports</span>;
  const { signals, sentBytes } = totals;
  const sent = signals.reduce((sum, each) => sum + each.sent, 0);
  const failed = signals.reduce((sum, each) => sum + each.refused + each.failed, 0);
  const title = signals.map((each) => `${itemsOf(each.signal)}: ${rateText(each.sent)} sent`);
  return (
    <span className={styles.rates} title={title.join('\n')}>
      <span>{rateText(sent)} sent</span>{' '}
      {failed > 0 && <span className={styles.failed}>{rateText(failed)} failed</span>}
      {sentBytes && (
        <span className={styles.bytes} title="Uncompressed">
          {perDayText(sentBytes.perSecond)}
          {sentBytes.unmeasuredAgents > 0 && <small> on {coverageText(sentBytes)}</small>}
        </span>
      )}
    </span>
  );
}
