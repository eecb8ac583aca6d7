import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { AgentSummary } from '../../shared/api/types';
import { Rates } from '../../shared/flow/Rates';
import { agentsLink } from '../../shared/lib/facets';
import { agentNotes } from '../../shared/lib/history';
import { SyncStatus } from '../../shared/ui/AgentStatus';
import { SortHeader } from '../../shared/ui/SortHeader';
import { Time } from '../../shared/ui/Time';
import table from '../../shared/ui/table.module.css';
import { HealthMark, UpdaterMark } from './AgentMarks';
import styles from './AgentTable.module.css';
import type { SortField } from './filter';
import { SelectBox } from './SelectBox';
import type { Selection } from './selection';
import { useAgentRates } from './useAgentRates';

const COLUMNS: readonly { field: SortField; label: string; className?: string | undefined }[] = [
  { field: 'hostname', label: 'Host' },
  { field: 'healthState', label: 'Health' },
  { field: 'syncState', label: 'Sync' },
  { field: 'fleet', label: 'Fleet' },
  { field: 'version', label: 'Version' },
  { field: 'lastSeenAt', label: 'Last seen' },
];

export type AgentListProps = {
  agents: readonly AgentSummary[];
  selection: Selection;
  sort: string;
  onSort: (sort: string) => void;
};

/** The head of the table stays in sight, so the page scrolls and not the table. */
export function AgentTable({ agents, selection, sort, onSort }: AgentListProps) {
  const rates = useAgentRates(agents);
  return (
    <div className={styles.frame}>
      <table className={`${table.table} ${styles.agents}`}>
        <thead>
          <tr>
            <td className={styles.select}>
              <SelectBox agents={agents} selection={selection} label="Select all on this page" />
            </td>
            {COLUMNS.map((column) => (
              <SortHeader key={column.field} {...column} sort={sort} onSort={onSort} />
            ))}
            <th scope="col">Throughput</th>
          </tr>
        </thead>
        {agents.map((agent) => (
          <AgentRows
            key={agent.id}
            agent={agent}
            selection={selection}
            queued={rates?.get(agent.id)?.dropping?.queued}
            rates={rates && <Rates totals={rates.get(agent.id)?.totals} />}
          />
        ))}
      </table>
    </div>
  );
}

/** An agent, and below it over the whole width why it is not as it should be. */
function AgentRows({
  agent,
  selection,
  rates,
  queued,
}: {
  agent: AgentSummary;
  selection: Selection;
  rates: ReactNode;
  queued: boolean | undefined;
}) {
  const running = agent.revisionStatus?.running;
  return (
    <tbody className={styles.agent}>
      <tr>
        <td className={styles.select}>
          <SelectBox
            agents={[agent]}
            selection={selection}
            label={`Select ${agent.hostname || agent.id}`}
          />
        </td>
        <th scope="row" className={styles.host}>
          <Link to={`/agents/${agent.id}`} className={styles.name} title={agent.hostname} data-row>
            {agent.hostname || agent.id}
          </Link>
          <UpdaterMark agent={agent} />
          {agent.kind !== 'collector' && (
            <span className={styles.kind}>
              {agent.kind === 'read_only_collector' ? 'read-only' : agent.kind}
            </span>
          )}
        </th>
        <td>
          <HealthMark agent={agent} queued={queued} />
        </td>
        <td>
          <SyncStatus agent={agent} variant="quiet" />
          {agent.revisionStatus?.well && running && (
            <>
              {' '}
              <code className={styles.running} title={`Runs ${running.label} ${running.subject}`}>
                {running.label}
              </code>
            </>
          )}
        </td>
        <td className={styles.over}>
          {agent.fleetName ? (
            <Link to={agentsLink({ fleet: agent.fleetName })} className={styles.fleet}>
              {agent.fleetName}
            </Link>
          ) : (
            <span className={styles.none}>none</span>
          )}
        </td>
        <td>
          {agent.version ? (
            <span className={styles.version} title={agent.version}>
              {agent.version}
            </span>
          ) : (
            <span className={styles.none}>not reported</span>
          )}
        </td>
        <td className={styles.seen}>
          <Time at={agent.lastSeenAt} />
        </td>
        <td>{rates}</td>
      </tr>
      {agentNotes(agent).map((note) => (
        <tr key={note} className={styles.why}>
          <td />
          <td colSpan={COLUMNS.length + 1} title={note}>
            <span>{note}</span>
          </td>
        </tr>
      ))}
    </tbody>
  );
}
