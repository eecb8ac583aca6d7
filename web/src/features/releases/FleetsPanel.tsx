import { Link } from 'react-router';
import type { ReleaseDetail } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import { sentence } from '../../shared/lib/sentence';
import { Panel } from '../../shared/ui/Panel';
import styles from './Releases.module.css';

/** Fleets without the release, each with the way to get it. */
export function FleetsPanel({ detail }: { detail: ReleaseDetail }) {
  const updatable = new Map(detail.updatableFleets.map((each) => [each.fleet, each]));
  return (
    <Panel
      title="Fleets on older versions"
      note={detail.fleetsBehind.length > 0 ? plural(detail.agentsBehind, 'agent') : undefined}
    >
      {detail.fleetsBehind.length === 0 ? (
        <p>Every fleet is on this version or newer.</p>
      ) : (
        <ul className={styles.fleets}>
          {detail.fleetsBehind.map(({ fleet, targetVersion, agents }) => (
            <li key={fleet}>
              <Link to={`/fleets/${fleet}`}>{fleet}</Link>
              <span>
                {targetVersion ? `target ${targetVersion}` : 'no target'}
                {agents > 0 && `, ${plural(agents, 'older agent')}`}
              </span>
              <span className={styles.quiet}>
                {updatable.get(fleet)?.allowed
                  ? "You can select this version on the fleet's page."
                  : sentence(updatable.get(fleet)?.reason ?? '')}
              </span>
            </li>
          ))}
        </ul>
      )}
    </Panel>
  );
}
