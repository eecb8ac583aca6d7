import { Link } from 'react-router';
import type { FleetSummary } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import { SyncBar } from '../../shared/ui/FleetBars';
import { FleetHealth, FleetRates, FleetRollouts } from './FleetActivity';
import styles from './FleetCards.module.css';
import { FleetRevision } from './FleetRevision';
import { Overlaps } from './Overlaps';

/** The fleets on a phone. */
export function FleetCards({ fleets }: { fleets: readonly FleetSummary[] }) {
  return (
    <ul>
      {fleets.map(({ fleet, status: { agents, revisionStatus } }) => (
        <li key={fleet.name} className={styles.card}>
          <div className={styles.head}>
            <Link to={`/fleets/${encodeURIComponent(fleet.name)}`} data-row>
              {fleet.name}
            </Link>
            <span>{plural(agents.total, 'agent')}</span>
          </div>
          <Overlaps fleet={fleet.name} />
          <FleetRevision status={revisionStatus} />
          {agents.total > 0 && (
            <>
              <FleetHealth counts={agents} />
              <SyncBar counts={agents} revision={revisionStatus} />
            </>
          )}
          <FleetRollouts fleet={fleet.name} />
          <p>
            Throughput: <FleetRates fleet={fleet.name} />
          </p>
          <p>
            {fleet.blueprint} · {fleet.collector.version ?? 'version not managed'}
          </p>
        </li>
      ))}
    </ul>
  );
}
