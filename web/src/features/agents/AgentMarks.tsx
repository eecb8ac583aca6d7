import type { AgentSummary } from '../../shared/api/types';
import { updaterStatus } from '../../shared/lib/status';
import { HealthStatus } from '../../shared/ui/AgentStatus';
import { Icon } from '../../shared/ui/Icon';
import styles from './AgentMarks.module.css';

/** The agent's health; of an offline one also its last report. */
export function HealthMark({
  agent,
  queued,
}: {
  agent: AgentSummary;
  queued: boolean | undefined;
}) {
  return (
    <span className={styles.mark}>
      <HealthStatus agent={agent} queued={queued} variant="quiet" />
      {agent.status === 'offline' && agent.healthy !== undefined && (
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
