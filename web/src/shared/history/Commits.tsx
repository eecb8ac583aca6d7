import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { RevisionTitle } from '../api/types';
import { plural } from '../lib/numbers';
import { CommitLink } from '../ui/CommitLink';
import styles from './History.module.css';

type Commit = { sha: string; subject: string; author: string };

/** Commits by subject. `total` includes those that the server left out. */
export function Commits<T extends Commit>({
  commits,
  total = commits.length,
  note,
}: {
  commits: readonly T[];
  total?: number;
  note?: (commit: T) => ReactNode;
}) {
  return (
    <ul className={styles.stack}>
      {commits.map((commit) => (
        <li key={commit.sha}>
          <p>
            <CommitName commit={commit} />
            {note?.(commit)}
          </p>
        </li>
      ))}
      {total > commits.length && <li>and {plural(total - commits.length, 'earlier commit')}</li>}
    </ul>
  );
}

/** The subject links to the commit's page. A directory has no subjects, so its hash does. */
export function CommitName({ commit: { sha, subject, author } }: { commit: Commit }) {
  if (!subject) return <CommitLink sha={sha} />;
  return <Named to={`/commits/${sha}`} subject={subject} author={author} label={sha.slice(0, 7)} />;
}

/** The page of a label's last commit. The revision itself can be another team's commit. */
export function revisionPath(label: string): string {
  return `/commits/${label.split(' + ').at(-1)}`;
}

/** A revision under the name that its fleet knows it by. */
export function Revision({ title }: { title: RevisionTitle }) {
  return <Named to={revisionPath(title.label)} {...title} />;
}

function Named({ to, subject, author, label }: Omit<RevisionTitle, 'revision'> & { to: string }) {
  const hash = <code>{label}</code>;
  return (
    <>
      <Link to={to}>{subject || hash}</Link>{' '}
      <span className={styles.muted}>
        {author && `by ${author} `}
        {subject && hash}
      </span>
    </>
  );
}
