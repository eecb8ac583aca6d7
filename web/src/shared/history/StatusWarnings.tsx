import { Link } from 'react-router';
import type { RevisionStatus } from '../api/types';
import { agentsLink } from '../lib/facets';
import { sentence } from '../lib/sentence';
import styles from '../ui/Revert.module.css';

/** What a status does not cover. A restore hold has its own banner on every page. */
export function StatusWarnings({
  status,
}: {
  status: Pick<RevisionStatus, 'warnings'> | undefined;
}) {
  return status?.warnings?.map(
    ({ code, text, details }) =>
      code !== 'restore_hold' && (
        <p key={text} className={styles.warning}>
          {sentence(text)}.{' '}
          {code === 'config_differs' ? (
            // Its details are a command that lists them.
            <Link to={agentsLink({ syncState: code })}>Show such agents</Link>
          ) : (
            details.map((each) => `${sentence(each)}.`).join(' ')
          )}
        </p>
      ),
  );
}
