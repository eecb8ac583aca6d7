import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { agentListQuery } from '../../shared/api/queries/agents';
import { fleetFlowQuery } from '../../shared/api/queries/flow';
import { rolloutListQuery } from '../../shared/api/queries/rollouts';
import type { FleetCounts, FleetFlow, RevisionStatus } from '../../shared/api/types';
import { itemsOf, rateText } from '../../shared/flow/text';
import { agentsLink } from '../../shared/lib/facets';
import { findingOf, isConfirmed } from '../../shared/lib/history';
import { countText, plural } from '../../shared/lib/numbers';
import { sentence } from '../../shared/lib/sentence';
import { STATES } from '../../shared/lib/status';
import { EmptyState } from '../../shared/ui/EmptyState';
import { HealthBar, SyncBar } from '../../shared/ui/FleetBars';
import { Icon } from '../../shared/ui/Icon';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { RolloutList } from '../../shared/ui/RolloutList';
import { Status } from '../../shared/ui/Status';
import styles from './FleetSummary.module.css';
import { flowStatus, queueNote } from './fleetStatus';

/** Agents that are named; the list has the rest. */
const NAMED = 3;

/** The top of a fleet's page: is it healthy, does data flow, is a change under way. */
export function FleetSummary({
  fleet,
  agents,
  revision,
}: {
  fleet: string;
  agents: FleetCounts;
  revision: RevisionStatus | undefined;
}) {
  const flow = useQuery(fleetFlowQuery(fleet));
  return (
    <div className={styles.summary}>
      <Panel
        title="Agents"
        note={countText(agents.total)}
        actions={<Link to={agentsLink({ fleet })}>Show all</Link>}
      >
        {agents.total === 0 ? (
          <EmptyState icon="agents" title="No agents match the selector" />
        ) : (
          <>
            <div className={styles.bars}>
              <div>
                <h3>Health</h3>
                <HealthBar counts={agents} queued={flow.data?.agentsQueued} />
              </div>
              <div>
                <h3>Sync</h3>
                <SyncBar counts={agents} revision={revision} />
              </div>
            </div>
            <Unsettled fleet={fleet} well={revision !== undefined && isConfirmed(revision)} />
          </>
        )}
      </Panel>
      <Panel title="Data flow">
        <QueryState query={flow} what="the rates" skeleton={<Skeleton lines={3} />}>
          {(data) => <Flow flow={data} agents={agents.total} revision={revision} />}
        </QueryState>
      </Panel>
      <Rollouts
        fleet={fleet}
        explained={findingOf(revision?.reason) && revision?.reason?.rolloutId}
      />
    </div>
  );
}

function Flow({
  flow,
  agents,
  revision,
}: {
  flow: FleetFlow;
  agents: number;
  revision: RevisionStatus | undefined;
}) {
  const { agentsReporting, totals } = flow;
  const note = queueNote(flow);
  return (
    <div className={styles.flow}>
      <strong>
        <Status status={flowStatus(flow, revision?.warnings)} />
      </strong>
      {flow.outages?.map(({ destination, message }) => (
        <p key={destination}>{sentence(message)}</p>
      ))}
      {!flow.outages?.length && note && <p>{note}</p>}
      {totals.signals.length > 0 && (
        <table aria-label="Current rates">
          <thead>
            <tr>
              {['Items', 'In', 'Out', 'Failed'].map((name) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {totals.signals.map(({ signal, received, sent, refused, failed }) => (
              <tr key={signal}>
                <th scope="row">{itemsOf(signal)}</th>
                <td>{rateText(received)}</td>
                <td>{rateText(sent)}</td>
                <td data-lost={refused + failed > 0 || undefined}>{rateText(refused + failed)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {agentsReporting > 0 && (
        <p>
          {/* The sum can be a few seconds older than the fleet's count. */}
          {countText(agentsReporting)} of {plural(Math.max(agents, agentsReporting), 'agent')}{' '}
          reporting
        </p>
      )}
    </div>
  );
}

/** The live rollouts, or else the latest one. */
function Rollouts({ fleet, explained }: { fleet: string; explained: string | undefined }) {
  const live = useQuery(rolloutListQuery({ fleet: [fleet], active: true }));
  const past = useQuery(rolloutListQuery({ fleet: [fleet], active: false, limit: 1 }));
  return (
    <Panel
      title="Rollouts"
      actions={<Link to={`/rollouts?tab=history&fleet=${encodeURIComponent(fleet)}`}>History</Link>}
      flush
    >
      <QueryState query={live} what="the rollouts" skeleton={<Skeleton lines={3} />}>
        {({ items }) => (
          <>
            {items.length === 0 && <p className={styles.idle}>No rollout is under way</p>}
            <RolloutList
              rollouts={items.length > 0 ? items : (past.data?.items ?? [])}
              ofOneFleet
              explained={explained}
            />
          </>
        )}
      </QueryState>
    </Panel>
  );
}

/** The agents of the fleet that are not as they should be, the worst first. */
function Unsettled({ fleet, well }: { fleet: string; well: boolean }) {
  const agents = useQuery(
    agentListQuery({
      fleet: [fleet],
      state: STATES.filter((state) => state !== 'ok'),
      sort: 'state',
      limit: NAMED,
    }),
  );
  return (
    <QueryState query={agents} what="the agents" skeleton={<Skeleton lines={3} />}>
      {({ items, total }) =>
        items.length === 0 ? (
          well && (
            <p className={styles.converged}>
              <Icon name="checkCircle" /> Every agent is healthy and in sync.
            </p>
          )
        ) : (
          <ul className={styles.agents}>
            {items.map((agent) => (
              <li key={agent.id}>
                <Link to={`/agents/${agent.id}`} data-row>
                  {agent.hostname || agent.id}
                </Link>
                <span>{agent.cause && sentence(agent.cause)}</span>
              </li>
            ))}
            {total > items.length && <li>and {plural(total - items.length, 'more agent')}</li>}
          </ul>
        )
      }
    </QueryState>
  );
}
