import type { RevisionStatus } from '../../shared/api/types';
import { Revision } from '../../shared/history/Commits';
import { ReasonActions } from '../../shared/history/Reason';
import { ReasonDetails } from '../../shared/history/ReasonDetails';
import { revisionWord } from '../../shared/lib/history';
import { sentence } from '../../shared/lib/sentence';
import styles from '../../shared/ui/Revert.module.css';

/** What the fleet runs, what it lacks and why, and what ends that. */
export function RevisionBanner({ status }: { status: RevisionStatus }) {
  const { text, running, reason } = status;
  return (
    <section className={styles.banner} data-tone={revisionWord(status).tone} aria-label="Revision">
      <div className={styles.outcome}>
        <p>
          <strong>{sentence(text)}</strong>
        </p>
        {running?.subject && (
          <p>
            Running: <Revision title={running} />
          </p>
        )}
        {reason && <ReasonDetails reason={reason} />}
      </div>
      {reason && <ReasonActions reason={reason} />}
    </section>
  );
}
