import { Link } from 'react-router';
import type { AgentDetail, FlowDropping } from '../../shared/api/types';
import { Revision } from '../../shared/history/Commits';
import { ReasonDetails } from '../../shared/history/ReasonDetails';
import { StatusWarnings } from '../../shared/history/StatusWarnings';
import { revisionWord, statusText } from '../../shared/lib/history';
import { targetStatus } from '../../shared/lib/rollouts';
import { sentence } from '../../shared/lib/sentence';
import type { Tone } from '../../shared/lib/status';
import { NextStepView } from '../../shared/recovery/NextStepView';
import { Icon } from '../../shared/ui/Icon';
import { toneIcon } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import styles from './CauseLine.module.css';

type Cause = { tone: Tone; text: string; since?: string | undefined; next?: string };

/** What to know first about the agent, since when, and what comes next. */
export function causeOf(agent: AgentDetail, dropping?: FlowDropping): Cause {
  const { summary, configSync, proof } = agent;
  const { assignment, remoteConfig, connection, health } = agent.agent;
  const text = (fallback: string) => sentence(summary.cause ?? fallback);
  const status = summary.revisionStatus;
  const revision = status && { tone: revisionWord(status).tone, text: statusText(status) };
  const advice = agent.advice && { next: agent.advice.text };
  if (configSync === 'failed') {
    return {
      tone: 'failed',
      text: text(remoteConfig.errorMessage ?? 'The agent rejected the configuration'),
      since: agent.configFailure?.failedAt ?? remoteConfig.updatedAt,
      ...advice,
    };
  }
  if (agent.identityConflict?.quarantined && !summary.revoked) {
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
    if (dropping?.queued)
      return {
        tone: 'attention',
        text: dropping.message,
        since: dropping.since,
        next: 'The collector sends the queued data when its destination accepts it again.',
      };
    return {
      tone: 'failed',
      text: text('Dropping data'),
      next: dropping?.silentLoss
        ? 'More items enter the exporter than it reports as sent, failed or queued.'
        : "The collector is running, but its own metrics show data loss. Its logs have the component's error.",
    };
  }
  // A collector without any configuration may be unhealthy for that reason.
  if (revision && configSync === 'drift' && !assignment.desiredConfigHash) return revision;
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
      // A configuration that is kept after a restore differs without a comparison.
      ...(proof.differences.length > 0 && {
        next: 'See “Configuration” for the differences. A local supervisor file may be overriding the remote configuration.',
      }),
    };
  }
  if (configSync === 'drift') {
    if (revision && !status.well) return { ...revision, since: assignment.assignedAt };
    return { tone: 'waiting', text: text('A new configuration is waiting to roll out') };
  }
  if (configSync === 'pending') {
    return {
      tone: 'progressing',
      text: text('Applying the configuration'),
      since: assignment.assignedAt,
    };
  }
  if (summary.healthState === 'starting') return { tone: 'progressing', text: text('Starting') };
  if (summary.cause && !status?.text.includes(summary.cause))
    return { tone: 'attention', text: sentence(summary.cause) };
  if (revision) return { ...revision, since: remoteConfig.updatedAt };
  if (configSync === 'in_sync') return { tone: 'unknown', text: 'Runs its desired configuration' };
  if (summary.kind === 'read_only_collector') {
    return {
      tone: 'unknown',
      text: 'Read-only: it reports its state and accepts no configuration',
      next: 'It joins no fleet or rollout. To manage it, run it under the OpAMP supervisor.',
    };
  }
  return { tone: 'unknown', text: 'Connected, but not managed in Git' };
}

export function CauseLine({
  agent,
  dropping,
}: {
  agent: AgentDetail;
  dropping: FlowDropping | undefined;
}) {
  const cause = causeOf(agent, dropping);
  const status = agent.summary.revisionStatus;
  return (
    <div className={styles.line} data-tone={cause.tone}>
      <Icon name={toneIcon(cause.tone)} size={17} className={styles.icon} />
      <div className={styles.body}>
        <StatusWarnings status={status} />
        <p className={styles.text}>{cause.text}</p>
        {cause.next && <p className={styles.next}>{cause.next}</p>}
        {status && statusText(status) !== cause.text && (
          <p className={styles.next}>{statusText(status)}</p>
        )}
        {status?.running?.subject && (
          <p className={styles.next}>
            Running: <Revision title={status.running} />
          </p>
        )}
        {agent.activeRolloutTargets.map(({ rolloutId, wave, status }) => (
          <p key={rolloutId} className={styles.next}>
            {targetStatus(status).word} in wave {wave + 1} of{' '}
            <Link to={`/rollouts/${rolloutId}`}>a rollout</Link>
          </p>
        ))}
        {!cause.next && <NextStepView next={status?.reason?.next} />}
        {status?.reason && <ReasonDetails reason={status.reason} />}
      </div>
      {cause.since && (
        <span className={styles.since}>
          <Time at={cause.since} />
        </span>
      )}
    </div>
  );
}
