import { useId } from 'react';
import { Link } from 'react-router';
import { sentence } from '../../shared/lib/sentence';
import { Time } from '../../shared/ui/Time';
import styles from './AgentCards.module.css';
import { AgentMark, UpdaterMark } from './AgentMarks';
import type { AgentListProps } from './AgentTable';

const ORDERS = [
  { value: 'state', label: 'Status, worst first' },
  { value: 'hostname', label: 'Host' },
  { value: '-lastSeenAt', label: 'Last seen, newest first' },
  { value: 'lastSeenAt', label: 'Last seen, oldest first' },
  { value: 'fleet', label: 'Fleet' },
  { value: '-version', label: 'Version, newest first' },
] as const;

/** The agents on a phone. */
export function AgentCards({ agents, sort, onSort }: AgentListProps) {
  const id = useId();
  const known = ORDERS.some((order) => order.value === sort);
  return (
    <>
      <div className={styles.order}>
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
            <div className={styles.head}>
              <Link to={`/agents/${agent.id}`} className={styles.name} data-row>
                {agent.hostname || agent.id}
              </Link>
              <span className={styles.seen}>
                <Time at={agent.lastSeenAt} />
              </span>
            </div>
            {agent.cause && <p className={styles.cause}>{sentence(agent.cause)}</p>}
            <div className={styles.marks}>
              <AgentMark agent={agent} />
              <UpdaterMark agent={agent} />
            </div>
            <p className={styles.where}>
              {[agent.fleetName || 'no fleet', agent.version || 'version not reported'].join(' · ')}
            </p>
          </li>
        ))}
      </ul>
    </>
  );
}
