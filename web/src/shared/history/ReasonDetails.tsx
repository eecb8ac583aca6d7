import type { HistoryReason } from '../api/types';
import { listText } from '../lib/numbers';
import { sentence } from '../lib/sentence';
import styles from './History.module.css';

/** Everything but a reason's one sentence, closed at first. */
export function ReasonDetails({ reason: { details, hosts } }: { reason: HistoryReason }) {
  if (details.length + hosts.length === 0) return null;
  return (
    <details className={styles.more}>
      <summary>Details</summary>
      <div className={styles.stack}>
        {details.map((detail) => (
          <p key={detail}>{sentence(detail)}</p>
        ))}
        {hosts.length > 0 && <p>Hosts: {listText(hosts)}</p>}
      </div>
    </details>
  );
}
