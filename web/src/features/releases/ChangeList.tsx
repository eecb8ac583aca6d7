import { useQuery } from '@tanstack/react-query';
import { createElement, Fragment } from 'react';
import { Link } from 'react-router';
import { gitopsStatusQuery } from '../../shared/api/queries/gitops';
import type { ReleaseChange } from '../../shared/api/types';
import { agentsLink } from '../../shared/lib/facets';
import { plural } from '../../shared/lib/numbers';
import { FileLink } from '../../shared/ui/FileLink';
import { Icon } from '../../shared/ui/Icon';
import styles from './Releases.module.css';

/** Entries of changelogs; those that hit the own collectors come first, and say whom and where. */
export function ChangeList({
  changes,
  showVersion = false,
}: {
  changes: readonly ReleaseChange[];
  showVersion?: boolean;
}) {
  const sorted = [...changes].sort((one, other) => other.agents - one.agents);
  return (
    <ul className={styles.changes}>
      {sorted.map((change) => (
        <li key={`${change.version} ${change.component} ${change.text}`}>
          <Change change={change} showVersion={showVersion} />
        </li>
      ))}
    </ul>
  );
}

function Change({ change, showVersion }: { change: ReleaseChange; showVersion: boolean }) {
  const [first = '', ...rest] = change.text.split('\n');
  const more = rest.join('\n').trim();
  return (
    <article className={styles.change} data-used={change.agents > 0 || undefined}>
      <p>
        <code>{change.component}</code> {showVersion && <span>since {change.version}</span>}
      </p>
      <p className={styles.text}>
        <InlineCode text={first} />{' '}
        {change.issues.map(({ number, url }) => (
          <a key={number} href={url} target="_blank" rel="noreferrer">
            #{number}
          </a>
        ))}
      </p>
      {more && (
        <details>
          <summary>Details</summary>
          <p className={styles.more}>
            <InlineCode text={more} />
          </p>
        </details>
      )}
      <Use change={change} />
    </article>
  );
}

function Use({ change }: { change: ReleaseChange }) {
  const gitops = useQuery(gitopsStatusQuery).data;
  if (change.scope === 'tool') return <p className={styles.quiet}>Doesn't affect the collector.</p>;
  if (change.scope === 'general') {
    return (
      <p className={styles.quiet}>Not specific to a component, so it may affect any collector.</p>
    );
  }
  if (change.agents === 0) return <p className={styles.quiet}>None of your fleets uses this.</p>;
  return (
    <div className={styles.use}>
      <p>
        <Icon name="warning" /> Used by <strong>{plural(change.agents, 'agent')}</strong>:
      </p>
      <ul>
        {change.usedBy.map((use) => (
          <li key={`${use.fleet} ${use.component}`}>
            <Link to={agentsLink({ fleet: use.fleet })}>{use.fleet}</Link>,{' '}
            {plural(use.agents, 'agent')} with <code>{use.component}</code>
            {use.file && (
              <>
                {' in '}
                <FileLink
                  template={gitops?.fileUrl}
                  revision={gitops?.appliedCommit?.sha}
                  file={use.file}
                  line={use.line ?? 0}
                />
              </>
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}

/** What stands between back-ticks is code; the rest of Markdown is readable as it is. */
function InlineCode({ text }: { text: string }) {
  const parts = text.split('`').map((part, index) => (index % 2 === 1 ? code(part) : part));
  return createElement(Fragment, null, ...parts);
}

const code = (text: string) => <code>{text}</code>;
