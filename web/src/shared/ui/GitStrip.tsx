import { Link } from 'react-router';
import type { GitopsCommit, GitopsStatus } from '../api/types';
import { awaitsMoveApproval, commitTitle, gitopsProblems, isHeldBack } from '../lib/gitops';
import { plural } from '../lib/numbers';
import styles from './GitStrip.module.css';
import { Hash } from './Hash';
import { Icon } from './Icon';
import { Time } from './Time';

/** Which revision rules, and what became of the newest one. */
export function GitStrip({ status, link = true }: { status: GitopsStatus; link?: boolean }) {
  const problems = gitopsProblems(status);
  return (
    <section className={styles.strip} aria-label="Git revision">
      <Icon name="git" className={styles.icon} />
      <ActiveRevision status={status} />
      {isHeldBack(status) && (
        <>
          <span className={styles.path} aria-hidden="true" />
          <span className={styles.node} data-tone={problems > 0 ? 'failed' : 'progressing'}>
            <Icon name={problems > 0 ? 'crossCircle' : 'progress'} size={15} />
            <span>Latest</span>
            {status.latestCommit && <Commit commit={status.latestCommit} />}
            <Hash value={status.latestCommit?.sha ?? ''} what="latest revision" />
            <span className={styles.state}>{stateOf(status, problems)}</span>
          </span>
        </>
      )}
      {!isHeldBack(status) && status.message !== '' && (
        <span className={styles.node} data-tone="failed">
          <Icon name="crossCircle" size={15} />
          <span className={styles.state}>The last sync failed</span>
        </span>
      )}
      <span className={styles.end}>
        {status.lastSyncAt && (
          <span className={styles.checked}>
            checked <Time at={status.lastSyncAt} />
          </span>
        )}
        {link && (
          <Link to="/gitops">
            {problems > 0 ? "See what's wrong" : 'GitOps'} <Icon name="chevronRight" size={12} />
          </Link>
        )}
      </span>
    </section>
  );
}

/** Who changed what; a folder has neither. */
function Commit({ commit }: { commit: GitopsCommit }) {
  const title = commitTitle(commit);
  if (title === '') return null;
  return (
    <span className={styles.title} title={`${commit.author}: ${commit.message}`}>
      {title}
    </span>
  );
}

function stateOf(status: GitopsStatus, problems: number): string {
  if (status.unconfirmedRevision) return 'needs confirmation';
  if (awaitsMoveApproval(status)) return 'awaiting approval';
  if (status.state === 'syncing') return 'syncing';
  return problems > 0 ? `not applied: ${plural(problems, 'error')}` : 'being applied';
}

function ActiveRevision({ status }: { status: GitopsStatus }) {
  if (status.appliedCommit === undefined) {
    return (
      <span className={styles.node} data-tone="unknown">
        <Icon name="unknown" size={15} />
        <span>{status.state === 'never' ? 'Not synced yet' : 'No active revision'}</span>
      </span>
    );
  }
  return (
    <span className={styles.node} data-tone="unknown">
      <Icon name="commit" size={15} />
      <span>Synced</span>
      <Commit commit={status.appliedCommit} />
      <Hash value={status.appliedCommit.sha} what="active revision" />
      <span className={styles.state}>
        <Time at={status.appliedAt} absent="" />
      </span>
    </span>
  );
}
