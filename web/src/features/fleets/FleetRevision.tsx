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
  const warning = status.warnings?.[0];
  return (
    <div className={styles.revision}>
      {running && (
        <div>
          Runs {running.subject && `“${running.subject}” `}
          <code className={styles.muted}>{running.label}</code>
        </div>
      )}
      <Status status={revisionWord(status)} variant="quiet" />
      {!status.well && warning && (
        <Status status={{ tone: 'attention', word: sentence(warning.title) }} variant="quiet" />
      )}
      {reason && <div className={styles.muted}>{sentence(reason.text)}</div>}
      <MissingMasking changes={status.missingMasking} />
    </div>
  );
}
