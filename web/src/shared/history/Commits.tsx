import { Link } from 'react-router';
import type { RevisionTitle } from '../api/types';
import { sourcesOf } from '../lib/gitops';
import { plural } from '../lib/numbers';
import { CommitLink } from '../ui/CommitLink';
import styles from './History.module.css';

type Commit = { sha: string; subject: string; author: string };

/** Commits with subject and author. `total` includes those that the server left out. */
export function Commits({
  commits,
  total = commits.length,
}: {
  commits: readonly Commit[];
  total?: number;
}) {
  return (
    <ul className={styles.stack}>
      {commits.map(({ sha, subject, author }) => (
        <li key={sha}>
          <CommitLink sha={sha} /> {subject}
          {author && <span className={styles.muted}> by {author}</span>}
        </li>
      ))}
      {total > commits.length && <li>and {plural(total - commits.length, 'earlier commit')}</li>}
    </ul>
  );
}

/** The page of a revision; for a hotfix, that of its latest fix. */
export function revisionPath(revision: string): string {
  return `/commits/${sourcesOf(revision).at(-1)}`;
}

/** A revision under the name that its fleet knows it by. */
export function Revision({
  title: { revision, label, subject, author },
}: {
  title: RevisionTitle;
}) {
  return (
    <>
      <Link to={revisionPath(revision)}>
        <code>{label}</code>
      </Link>{' '}
      {subject}
      {author && <span className={styles.muted}> by {author}</span>}
    </>
  );
}
