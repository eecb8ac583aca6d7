import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { statsQuery } from '../../shared/api/queries/system';
import type { Stats } from '../../shared/api/types';
import { Throughput } from '../../shared/flow/Throughput';
import { agentsLink } from '../../shared/lib/facets';
import { plural } from '../../shared/lib/numbers';
import { healthSegments, syncSegments } from '../../shared/lib/segments';
import { GitStrip } from '../../shared/ui/GitStrip';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { FirstSteps } from './FirstSteps';
import { FleetList } from './FleetList';
import { NeedsYou } from './NeedsYou';
import styles from './OverviewPage.module.css';
import { RolloutsPanel } from './RolloutsPanel';
import { ServerPanel } from './ServerPanel';
import { StatusPanel } from './StatusPanel';
import { VersionPanel } from './VersionPanel';

export default function OverviewPage() {
  const stats = useQuery(statsQuery);
  return (
    <>
      <PageHeader title="Overview" note={stats.data && <Sentence stats={stats.data} />} />
      <QueryState
        query={stats}
        what="the overview"
        skeleton={
          <div className={styles.grid}>
            <div className={styles.wide}>
              <Skeleton height={44} />
            </div>
            <Skeleton height={280} />
            <Skeleton height={280} />
            <Skeleton height={320} />
            <Skeleton height={320} />
          </div>
        }
      >
        {(data) =>
          data.agents.total === 0 ? <FirstSteps stats={data} /> : <Dashboard stats={data} />
        }
      </QueryState>
    </>
  );
}

function Sentence({ stats }: { stats: Stats }) {
  const fleets = stats.fleets.filter((fleet) => fleet.fleet !== '').length;
  return (
    <span>
      {plural(stats.agents.collectors, 'agent')} in {plural(fleets, 'fleet')}
      {stats.agents.readOnlyCollectors > 0 && (
        <>
          {', and '}
          <Link to={agentsLink({ kind: 'read_only_collector' })}>
            {plural(stats.agents.readOnlyCollectors, 'read-only collector')}
          </Link>
        </>
      )}
    </span>
  );
}

function Dashboard({ stats }: { stats: Stats }) {
  const revisions = new Map(Object.entries(stats.revisionStatuses ?? {}));
  const queued = new Map(stats.flow?.fleets.map((each) => [each.fleet, each.agentsQueued]));
  const fleets = stats.fleets.map((each) => ({
    ...each,
    revision: revisions.get(each.fleet),
    queued: queued.get(each.fleet),
  }));
  return (
    <div className={styles.grid}>
      <div className={styles.wide}>
        <GitStrip status={stats.gitopsStatus} />
      </div>
      <div className={styles.column}>
        <NeedsYou stats={stats} />
        <RolloutsPanel active={stats.activeRollouts} />
        <Throughput />
        <Panel title="Fleets" actions={<Link to="/status">Status by commit</Link>}>
          <FleetList fleets={fleets} />
        </Panel>
      </div>
      <div className={styles.column}>
        <StatusPanel
          title="Health"
          segments={healthSegments(stats.facets.healthStates, stats.flow?.agentsQueued)}
        />
        <StatusPanel title="Sync" segments={syncSegments(stats.facets.syncStates, fleets)} />
        <VersionPanel versions={stats.versions} facets={stats.facets} />
        <ServerPanel info={stats.server} />
      </div>
    </div>
  );
}
