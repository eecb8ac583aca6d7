import type { HistoryEntry } from '../../shared/api/types';
import { Commits, Revision } from '../../shared/history/Commits';
import { Reason } from '../../shared/history/Reason';
import { sourcesOf } from '../../shared/lib/gitops';
import { entryStatus } from '../../shared/lib/history';
import { Status } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import styles from './Entry.module.css';

/** One change in one fleet. */
export function Entry({ entry }: { entry: HistoryEntry }) {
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
      <Reason reason={{ ...reason, ...(rolloutId && { rolloutId }) }} />
    </div>
  );
}
