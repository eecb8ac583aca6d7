import type { AgentSummary } from '../../shared/api/types';
import { stateStatus, updaterStatus } from '../../shared/lib/status';
import { Icon } from '../../shared/ui/Icon';
import { Status } from '../../shared/ui/Status';
import styles from './AgentMarks.module.css';

/** How the agent is; of one that is offline also what its health was when it was last seen. */
export function AgentMark({ agent }: { agent: AgentSummary }) {
  return (
    <span className={styles.mark}>
      <Status status={stateStatus(agent.state)} variant="quiet" />
      {agent.state === 'offline' && agent.healthy !== undefined && (
        <span className={styles.before}>was {agent.healthy ? 'healthy' : 'unhealthy'}</span>
      )}
    </span>
  );
}

/** An updater is no agent of its own but a part of its collector. */
export function UpdaterMark({ agent }: { agent: AgentSummary }) {
  if (agent.updater === 'none') return null;
  const { tone, word } = updaterStatus(agent.updater);
  const text = agent.updater === 'ready' ? 'Has an updater' : `Updater: ${word.toLowerCase()}`;
  return (
    <span className={styles.updater} data-tone={tone} title={text}>
      <Icon name="updater" size={13} />
      <span className="visually-hidden">{text}</span>
    </span>
  );
}
