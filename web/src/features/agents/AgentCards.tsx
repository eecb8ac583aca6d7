import { useId } from 'react';
import { Link } from 'react-router';
import { Rates } from '../../shared/flow/Rates';
import { agentNotes } from '../../shared/lib/history';
import { SyncStatus } from '../../shared/ui/AgentStatus';
import { Time } from '../../shared/ui/Time';
import styles from './AgentCards.module.css';
import { HealthMark, UpdaterMark } from './AgentMarks';
import type { AgentListProps } from './AgentTable';
import { SelectBox } from './SelectBox';
import { useAgentRates } from './useAgentRates';

const ORDERS = [
  { value: 'state', label: 'Worst first' },
  { value: 'healthState', label: 'Health' },
  { value: 'syncState', label: 'Sync' },
  { value: 'hostname', label: 'Host' },
  { value: '-lastSeenAt', label: 'Last seen, newest first' },
  { value: 'lastSeenAt', label: 'Last seen, oldest first' },
  { value: 'fleet', label: 'Fleet' },
  { value: '-version', label: 'Version, newest first' },
] as const;

/** The agents on a phone. */
export function AgentCards({ agents, selection, sort, onSort }: AgentListProps) {
  const id = useId();
  const rates = useAgentRates(agents);
  const known = ORDERS.some((order) => order.value === sort);
  return (
    <>
      <div className={styles.order}>
        <SelectBox agents={agents} selection={selection} label="Select all on this page" />
        <label htmlFor={id}>Sort by</label>
        <select id={id} value={sort} onChange={(event) => onSort(event.target.value)}>
          {!known && <option value={sort}>{sort}</option>}
          {ORDERS.map((order) => (
            <option key={order.value} value={order.value}>
              {order.label}
            </option>
          ))}
        </select>
      </div>
      <ul>
        {agents.map((agent) => (
          <li key={agent.id} className={styles.card}>
            <div className={styles.select}>
              <SelectBox
                agents={[agent]}
                selection={selection}
                label={`Select ${agent.hostname || agent.id}`}
              />
            </div>
            <div className={styles.head}>
              <Link to={`/agents/${agent.id}`} className={styles.name} data-row>
                {agent.hostname || agent.id}
              </Link>
              <span className={styles.seen}>
                <Time at={agent.lastSeenAt} />
              </span>
            </div>
            {agentNotes(agent).map((note) => (
              <p key={note} className={styles.cause}>
                {note}
              </p>
            ))}
            <div className={styles.marks}>
              <HealthMark agent={agent} queued={rates?.get(agent.id)?.dropping?.queued} />
              <SyncStatus agent={agent} variant="quiet" />
              <UpdaterMark agent={agent} />
              {rates?.has(agent.id) && <Rates totals={rates.get(agent.id)?.totals} />}
            </div>
            <p className={styles.where}>
              {[
                agent.fleetName || 'no fleet',
                agent.version || 'version not reported',
                agent.revisionStatus?.running?.label,
              ]
                .filter(Boolean)
                .join(' · ')}
            </p>
          </li>
        ))}
      </ul>
    </>
  );
}
