import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { HistoryEntry } from '../../shared/api/types';
import { Commits, Revision } from '../../shared/history/Commits';
import history from '../../shared/history/History.module.css';
import { sourcesOf } from '../../shared/lib/gitops';
import { entryStatus } from '../../shared/lib/history';
import { sentence } from '../../shared/lib/sentence';
import { Status } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import styles from './Entry.module.css';

/** One change in one fleet. */
export function Entry({
  entry,
  stated = '',
  children,
}: {
  entry: HistoryEntry;
  /** A sentence that the page already shows. The entry does not repeat a reason from it. */
  stated?: string;
  children?: ReactNode;
}) {
  const { title, commits, commitCount, reason, rolloutIds } = entry;
  const rolloutId = reason.rolloutId ?? rolloutIds[0];
  return (
    <div className={styles.entry}>
      <div className={styles.state}>
        <Status status={entryStatus(entry)} />
        <Time at={entry.syncedAt} />
      </div>
      <div>
        {sourcesOf(title.revision).length > 1 && (
          <p>
            Hotfix <code>{title.label}</code>
          </p>
        )}
        {commits.length > 0 ? (
          <Commits commits={commits} total={commitCount} />
        ) : (
          <p>
            <Revision title={title} />
          </p>
        )}
      </div>
      <div className={history.stack}>
        <div className={history.actions}>
          {!stated.includes(reason.text) && <p>{sentence(reason.text)}</p>}
          {rolloutId && <Link to={`/rollouts/${rolloutId}`}>Rollout</Link>}
        </div>
        {children}
      </div>
    </div>
  );
}
