import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { fleetListQuery } from '../../shared/api/queries/fleets';
import { statsQuery } from '../../shared/api/queries/system';
import type { FleetSummary } from '../../shared/api/types';
import { agentsLink } from '../../shared/lib/facets';
import { countText, listText, plural } from '../../shared/lib/numbers';
import { sentence } from '../../shared/lib/sentence';
import { stateStatus } from '../../shared/lib/status';
import { PHONE, useMediaQuery } from '../../shared/lib/useMediaQuery';
import { SyncBar } from '../../shared/ui/FleetBars';
import { Icon } from '../../shared/ui/Icon';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { ScrollArea } from '../../shared/ui/ScrollArea';
import { toneIcon } from '../../shared/ui/Status';
import table from '../../shared/ui/table.module.css';
import { FleetHealth, FleetRates, FleetRollouts } from './FleetActivity';
import { FleetCards } from './FleetCards';
import { FleetRevision } from './FleetRevision';
import styles from './FleetsPage.module.css';
import { FleetTabs } from './FleetTabs';
import { NoFleets } from './NoFleets';
import { Overlaps } from './Overlaps';

export default function FleetsPage() {
  const fleets = useQuery(fleetListQuery);
  const phone = useMediaQuery(PHONE);
  const count = fleets.data?.items.length;
  return (
    <>
      <PageHeader
        title="Fleets"
        note={count === undefined ? ' ' : plural(count, 'fleet')}
        actions={<Link to="/connections">Host connections</Link>}
      />
      <FleetTabs current="list" />
      <Troubles />
      <QueryState query={fleets} what="the fleets" skeleton={<Skeleton lines={6} />}>
        {({ items }) => {
          if (items.length === 0) return <NoFleets />;
          return (
            <Panel title="All fleets" note="by name" flush>
              {phone ? <FleetCards fleets={items} /> : <FleetTable fleets={items} />}
            </Panel>
          );
        }}
      </QueryState>
    </>
  );
}

/** Collectors that get nothing new because no fleet or several match: said above everything else. */
function Troubles() {
  const troubles = useQuery(statsQuery).data?.troubles ?? [];
  return troubles
    .filter(({ state }) => state === 'several_fleets' || state === 'no_fleet')
    .map(({ state, cause, count, fleets }) => (
      <p key={cause} className={styles.unassigned} data-tone={stateStatus(state).tone}>
        <Icon name={toneIcon(stateStatus(state).tone)} />
        {state === 'several_fleets' ? (
          <span>
            <strong>
              Fleets {listText(fleets)} {fleets.length === 2 ? 'both' : 'all'} match{' '}
              {plural(count, 'collector')}.
            </strong>{' '}
            They keep their last configuration. Raise the priority of one fleet.
          </span>
        ) : (
          <span>
            <strong>
              {plural(count, 'collector')} {count === 1 ? 'matches' : 'match'} no fleet.
            </strong>{' '}
            {cause && `${sentence(cause)}.`}
          </span>
        )}
        <Link to={agentsLink({ state, ...(state === 'several_fleets' && { cause }) })}>
          Show {countText(count)}
        </Link>
      </p>
    ));
}

function FleetTable({ fleets }: { fleets: readonly FleetSummary[] }) {
  return (
    <ScrollArea label="Table of fleets">
      <table className={`${table.table} ${table.top}`}>
        <thead>
          <tr>
            <th scope="col">Fleet and selector</th>
            <th scope="col">Revision</th>
            <th scope="col" className={table.number}>
              Agents
            </th>
            <th scope="col" className={styles.syncColumn}>
              Health
            </th>
            <th scope="col" className={styles.syncColumn}>
              Sync
            </th>
            <th scope="col">Throughput</th>
            <th scope="col">Blueprint</th>
            <th scope="col">Version</th>
            <th scope="col" className={table.number}>
              Priority
            </th>
          </tr>
        </thead>
        <tbody>
          {fleets.map(({ fleet, status: { agents, pin, revisionStatus } }) => (
            <tr key={fleet.name} className={styles.row}>
              <th scope="row">
                <Link
                  to={`/fleets/${encodeURIComponent(fleet.name)}`}
                  className={styles.name}
                  data-row
                >
                  {fleet.name}
                </Link>
                {pin && <div>pinned: it gets no new commits</div>}
                <Overlaps fleet={fleet.name} />
                {(fleet.description || fleet.displayName) && (
                  <span className={styles.description}>
                    {fleet.description || fleet.displayName}
                  </span>
                )}
                <div className={styles.selector}>
                  <Conditions selector={fleet.conditions} />
                </div>
              </th>
              <td>
                <FleetRevision status={revisionStatus} />
              </td>
              <td className={table.number}>
                <Link to={agentsLink({ fleet: fleet.name })} className={styles.over}>
                  {countText(agents.total)}
                </Link>
              </td>
              <td>
                <div className={styles.sync}>
                  {agents.total > 0 ? (
                    <FleetHealth counts={agents} />
                  ) : (
                    <span className={styles.muted}>no agents</span>
                  )}
                </div>
              </td>
              <td>
                <div className={styles.sync}>
                  {agents.total > 0 && <SyncBar counts={agents} revision={revisionStatus} />}
                </div>
                <FleetRollouts fleet={fleet.name} />
              </td>
              <td>
                <FleetRates fleet={fleet.name} />
              </td>
              <td>
                <Link
                  to={`/blueprints/${encodeURIComponent(fleet.blueprint)}`}
                  className={styles.over}
                >
                  {fleet.blueprint}
                </Link>
              </td>
              <td>
                {fleet.collector.version ?? <span className={styles.muted}>not managed</span>}
              </td>
              <td className={table.number}>{fleet.priority}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </ScrollArea>
  );
}

function Conditions({ selector }: { selector: readonly string[] }) {
  if (selector.length === 0) return <span className={styles.muted}>every collector</span>;
  return (
    <ul>
      {selector.map((condition) => (
        <li key={condition}>{condition}</li>
      ))}
    </ul>
  );
}
