import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { agentEventsQuery } from '../../shared/api/queries/agents';
import type { AgentDetail, AgentEvent } from '../../shared/api/types';
import { targetStatus } from '../../shared/lib/rollouts';
import { sentence } from '../../shared/lib/sentence';
import type { Tone } from '../../shared/lib/status';
import { Icon } from '../../shared/ui/Icon';
import { toneIcon } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import styles from './CauseLine.module.css';

type Cause = { tone: Tone; text: string; since?: string | undefined; next?: string };

/** What to know first about the agent, since when, and what comes next. */
export function causeOf(agent: AgentDetail, events: AgentEvent[] = []): Cause {
  const { summary, configSync, proof } = agent;
  const { assignment, remoteConfig, connection, health } = agent.agent;
  const text = (fallback: string) => sentence(summary.cause ?? fallback);
  const advice = agent.advice && { next: agent.advice.text };
  if (configSync === 'failed') {
    return {
      tone: 'failed',
      text: text(remoteConfig.errorMessage ?? 'The agent rejected the configuration'),
      since: agent.configFailure?.failedAt ?? remoteConfig.updatedAt,
      ...advice,
    };
  }
  if (agent.identityConflict?.quarantined) {
    return {
      tone: 'attention',
      text: text('Quarantined: another host is using its instance ID'),
      since: agent.identityConflict.at,
      next: "Hosts cloned from the same image share the supervisor's storage directory. Clear it on the clone. If this agent has a new token, re-enroll it.",
    };
  }
  if (assignment.error) {
    return {
      tone: 'failed',
      text: text(assignment.error),
      since: assignment.assignedAt,
      next:
        summary.state === 'several_fleets'
          ? 'Raise the priority of one fleet in Git.'
          : 'Fix it in Git; the next revision rolls out automatically.',
    };
  }
  if (connection.status === 'offline') {
    return {
      tone: 'offline',
      text: text('Offline'),
      since: connection.disconnectedAt ?? connection.lastSeenAt,
      next: 'Everything below is from its last report.',
    };
  }
  if (summary.state === 'no_fleet') {
    return {
      tone: 'attention',
      text: text('Matches no fleet'),
      ...(summary.healthState === 'unhealthy' && { next: "It's also unhealthy: see “Health”." }),
    };
  }
  if (summary.healthState === 'dropping_data') {
    return {
      tone: 'failed',
      text: text('Dropping data'),
      next: "The collector is running, but its own metrics show data loss. Its logs have the component's error.",
    };
  }
  const withheld = events.find(
    (event) => event.type === 'config_withheld' && event.time === assignment.assignedAt,
  );
  // A collector without any configuration may be unhealthy for that reason.
  if (
    withheld &&
    !summary.rolloutStopped &&
    configSync === 'drift' &&
    (summary.health !== 'unhealthy' || !assignment.desiredConfigHash)
  ) {
    return { tone: 'waiting', text: sentence(withheld.message), since: withheld.time };
  }
  if (summary.healthState === 'unhealthy') {
    return {
      tone: 'failed',
      text: text('Unhealthy (no error reported)'),
      since: health?.updatedAt,
      ...advice,
    };
  }
  if (summary.state === 'update_failed') {
    return {
      tone: 'failed',
      text: text('The update failed'),
      since: agent.update?.changedAt,
      next: 'The collector is still on its previous version. See “Updater” for details.',
    };
  }
  if (proof.result === 'differs') {
    return {
      tone: 'attention',
      text: text('The running configuration differs from the desired one'),
      since: agent.agent.effectiveConfigUpdatedAt,
      next: 'See “Configuration” for the differences. A local supervisor file may be overriding the remote configuration.',
    };
  }
  if (configSync === 'drift') {
    return {
      tone: summary.rolloutStopped ? 'attention' : 'waiting',
      text: text('A new configuration is waiting to roll out'),
      since: assignment.assignedAt,
    };
  }
  if (configSync === 'pending') {
    return {
      tone: 'progressing',
      text: text('Applying the configuration'),
      since: assignment.assignedAt,
    };
  }
  if (summary.healthState === 'starting') return { tone: 'progressing', text: text('Starting') };
  if (summary.cause) return { tone: 'attention', text: sentence(summary.cause) };
  if (configSync === 'in_sync') {
    return {
      tone: 'ok',
      text:
        agent.revisionChoice?.source === 'pinned'
          ? sentence(agent.revisionChoice.message)
          : 'Up to date with Git',
      since: remoteConfig.updatedAt,
    };
  }
  if (summary.kind === 'read_only_collector') {
    return {
      tone: 'unknown',
      text: 'Read-only: it reports its state and accepts no configuration',
      next: 'It joins no fleet or rollout. To manage it, run it under the OpAMP supervisor.',
    };
  }
  return { tone: 'unknown', text: 'Connected, but not managed in Git' };
}

export function CauseLine({ agent }: { agent: AgentDetail }) {
  const events = useQuery({
    ...agentEventsQuery(agent.summary.id),
    enabled: agent.configSync === 'drift',
  });
  const cause = causeOf(agent, events.data?.items);
  return (
    <div className={styles.line} data-tone={cause.tone}>
      <Icon name={toneIcon(cause.tone)} size={17} className={styles.icon} />
      <div className={styles.body}>
        <p className={styles.text}>{cause.text}</p>
        {cause.next && <p className={styles.next}>{cause.next}</p>}
        {agent.activeRolloutTargets.map(({ rolloutId, wave, status }) => (
          <p key={rolloutId} className={styles.next}>
            {targetStatus(status).word} in wave {wave + 1} of{' '}
            <Link to={`/rollouts/${rolloutId}`}>a rollout</Link>
          </p>
        ))}
      </div>
      {cause.since && (
        <span className={styles.since}>
          <Time at={cause.since} />
        </span>
      )}
    </div>
  );
}
