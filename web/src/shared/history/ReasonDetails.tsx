import type { HistoryAction, HistoryReason } from '../api/types';
import { listText } from '../lib/numbers';
import { sentence } from '../lib/sentence';
import { Command } from './Command';
import styles from './History.module.css';

/** Everything but a reason's one sentence, closed at first. */
export function ReasonDetails({ reason: { details, hosts, actions } }: { reason: HistoryReason }) {
  if (details.length + hosts.length + actions.length === 0) return null;
  return (
    <details className={styles.more}>
      <summary>
        {actions.some(({ command }) => command) ? 'Details and commands' : 'Details'}
      </summary>
      <div className={styles.stack}>
        {details.map((detail) => (
          <p key={detail}>{sentence(detail)}</p>
        ))}
        {hosts.length > 0 && <p>Hosts: {listText(hosts)}</p>}
        {actions.map((action) => (
          <ActionText key={action.text} action={action} />
        ))}
      </div>
    </details>
  );
}

/** What an action does and to which fleets, then its command. */
export function ActionText({ action: { text, fleets, command } }: { action: HistoryAction }) {
  return (
    <div className={styles.stack}>
      <p>{sentence(text)}</p>
      {command && fleets.length > 0 && <p className={styles.muted}>Changes {listText(fleets)}</p>}
      {command && <Command text={command} />}
    </div>
  );
}
