import { Fragment } from 'react';
import { Link } from 'react-router';
import { sourcesOf } from '../lib/gitops';
import styles from './CommitLink.module.css';

/** A short hash that links to the page of its commit. A hotfix has a link for each source. */
export function CommitLink({ sha }: { sha: string }) {
  return sourcesOf(sha).map((source, index) => (
    <Fragment key={source}>
      {index > 0 && ' + '}
      <Link to={`/commits/${source}`} className={styles.link} title={source}>
        <code>{source.slice(0, 7)}</code>
      </Link>
    </Fragment>
  ));
}
