import { Link } from 'react-router';
import type { FleetCounts, RevisionStatus } from '../../shared/api/types';
import { agentsLink } from '../../shared/lib/facets';
import { statusText } from '../../shared/lib/history';
import { plural } from '../../shared/lib/numbers';
import { EmptyState } from '../../shared/ui/EmptyState';
import { HealthBar, SyncBar } from '../../shared/ui/FleetBars';
import styles from './FleetList.module.css';

type Fleet = FleetCounts & { revision: RevisionStatus | undefined; queued: number | undefined };

/** The fleets in which something is not as it should be come first. */
function unsettled(fleet: FleetCounts): number {
  return fleet.states.reduce((sum, { value, count }) => sum + (value === 'ok' ? 0 : count), 0);
}

export function FleetList({ fleets }: { fleets: readonly Fleet[] }) {
  if (fleets.every((fleet) => fleet.fleet === '')) {
    return (
      <EmptyState icon="fleets" title="No fleets yet">
        Fleets in Git define which agents get which configuration.
      </EmptyState>
    );
  }
  const ordered = [...fleets].sort(
    (a, b) =>
      unsettled(b) - unsettled(a) ||
      Number(!a.total) - Number(!b.total) ||
      a.fleet.localeCompare(b.fleet),
  );
  return (
    <ul className={styles.fleets}>
      {ordered.map((fleet) => (
        <li key={fleet.fleet} className={styles.fleet}>
          <div className={styles.head}>
            {fleet.fleet === '' ? (
              <Link to={agentsLink({ fleet: '' })} className={styles.unassigned}>
                No fleet
              </Link>
            ) : (
              <Link to={`/fleets/${encodeURIComponent(fleet.fleet)}`}>{fleet.fleet}</Link>
            )}
            <span>{plural(fleet.total, 'agent')}</span>
          </div>
          {fleet.revision && fleet.revision.commitsBehind > 0 && (
            <p className={styles.behind}>{statusText(fleet.revision)}</p>
          )}
          {fleet.total > 0 && (
            <>
              <div className={styles.bar}>
                <span aria-hidden="true">Health</span>
                <HealthBar counts={fleet} queued={fleet.queued} />
              </div>
              <div className={styles.bar}>
                <span aria-hidden="true">Sync</span>
                <SyncBar counts={fleet} revision={fleet.revision} />
              </div>
            </>
          )}
        </li>
      ))}
    </ul>
  );
}
