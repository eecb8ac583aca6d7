import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { flowOverviewQuery } from '../../shared/api/queries/flow';
import { liveRolloutsQuery } from '../../shared/api/queries/rollouts';
import { statsQuery } from '../../shared/api/queries/system';
import type { FleetCounts } from '../../shared/api/types';
import { Rates } from '../../shared/flow/Rates';
import { listedStatus } from '../../shared/lib/rollouts';
import { HealthBar } from '../../shared/ui/FleetBars';
import { Status } from '../../shared/ui/Status';
import styles from './FleetsPage.module.css';

/** A fleet's throughput in the list; all rows share one request. */
export function FleetRates({ fleet }: { fleet: string }) {
  const { data, isSuccess } = useQuery(flowOverviewQuery());
  return isSuccess && <Rates totals={data.fleets.find((each) => each.fleet === fleet)?.totals} />;
}

export function FleetHealth({ counts }: { counts: FleetCounts }) {
  const flow = useQuery(flowOverviewQuery()).data?.fleets.find(
    ({ fleet }) => fleet === counts.fleet,
  );
  return <HealthBar counts={counts} queued={flow?.agentsQueued} />;
}

/** A fleet's live rollouts and open regressions in the list. */
export function FleetRollouts({ fleet }: { fleet: string }) {
  const live = useQuery(liveRolloutsQuery).data?.items ?? [];
  const regressions = useQuery(statsQuery).data?.regressions ?? [];
  return [...live, ...regressions]
    .filter((rollout) => rollout.fleetName === fleet)
    .map((rollout) => (
      <Link key={rollout.id} to={`/rollouts/${rollout.id}`} className={styles.rollout}>
        <Status status={listedStatus(rollout)} />
      </Link>
    ));
}
