import type { RevisionStatus } from '../../shared/api/types';
import { revisionWord } from '../../shared/lib/history';
import { sentence } from '../../shared/lib/sentence';
import { MissingMasking } from '../../shared/ui/MaskingChanges';
import { Status } from '../../shared/ui/Status';
import styles from './FleetsPage.module.css';

/** What a fleet runs and why it is behind, in a list. */
export function FleetRevision({ status }: { status: RevisionStatus | undefined }) {
  if (!status) return null;
  const { running, reason } = status;
  return (
    <div className={styles.revision}>
      {running && (
        <div>
          Runs <code>{running.label}</code> {running.subject}
        </div>
      )}
      <Status status={revisionWord(status)} variant="quiet" />
      {reason && <div className={styles.muted}>{sentence(reason.text)}</div>}
      <MissingMasking changes={status.missingMasking} />
    </div>
  );
}
