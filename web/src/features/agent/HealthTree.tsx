import type { AgentDetail } from '../../shared/api/types';
import { EmptyState } from '../../shared/ui/EmptyState';
import { Panel } from '../../shared/ui/Panel';
import { Status } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import styles from './HealthTree.module.css';
import { type HealthNode, isSick, readHealth, statusWord } from './health';
import { ReportedError } from './ReportedError';

export function HealthTree({ agent }: { agent: AgentDetail }) {
  const { health, connection, serviceName } = agent.agent;
  if (!health) {
    return (
      <Panel title="Health">
        <EmptyState icon="heart" title="No health reported">
          {agent.capabilityNames.includes('ReportsHealth')
            ? "The agent hasn't reported its health yet."
            : "The agent doesn't have the ReportsHealth capability."}
        </EmptyState>
      </Panel>
    );
  }
  const root = readHealth(serviceName || 'agent', health);
  return (
    <Panel
      title="Health"
      note={
        <>
          {connection.status === 'online' ? 'reported' : 'before it went offline, reported'}{' '}
          <Time at={health.updatedAt} />
        </>
      }
    >
      <ul className={styles.tree}>
        <Node node={root} open />
      </ul>
    </Panel>
  );
}

function Node({ node, open = false }: { node: HealthNode; open?: boolean }) {
  if (node.children.length === 0) {
    return (
      <li className={styles.leaf}>
        <Head node={node} />
        <LastError node={node} />
      </li>
    );
  }
  return (
    <li>
      <details open={open || isSick(node)}>
        <summary>
          <Head node={node} />
        </summary>
        <LastError node={node} />
        <ul>
          {node.children.map((child) => (
            <Node key={child.name} node={child} />
          ))}
        </ul>
      </details>
    </li>
  );
}

function Head({ node }: { node: HealthNode }) {
  const tone = node.healthy === undefined ? 'unknown' : node.healthy ? 'ok' : 'failed';
  return (
    <span className={styles.node}>
      <span className={styles.name}>{node.name}</span>
      <Status status={{ tone, word: statusWord(node) }} variant="quiet" />
    </span>
  );
}

function LastError({ node }: { node: HealthNode }) {
  if (!node.lastError) return null;
  return (
    <div className={styles.error}>
      <ReportedError text={node.lastError} />
    </div>
  );
}
