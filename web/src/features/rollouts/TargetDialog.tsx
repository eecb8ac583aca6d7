import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { rolloutTargetsQuery } from '../../shared/api/queries/rollouts';
import type { RolloutStep, RolloutTarget } from '../../shared/api/types';
import { targetStatus } from '../../shared/lib/rollouts';
import { sentence } from '../../shared/lib/sentence';
import { durationText } from '../../shared/lib/time';
import { Countdown } from '../../shared/ui/Countdown';
import { Dialog } from '../../shared/ui/Dialog';
import { EmptyState } from '../../shared/ui/EmptyState';
import { Icon, type IconName } from '../../shared/ui/Icon';
import { Linked } from '../../shared/ui/Linked';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { Status } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import styles from './TargetDialog.module.css';

/** Steps take seconds: while they are looked at they are read more often than events come. */
const POLL_MILLIS = 5_000;

/** What one agent goes through, step by step. */
export function TargetDialog({
  rollout,
  agent,
  onClose,
}: {
  rollout: string;
  agent: string;
  onClose: () => void;
}) {
  const targets = useQuery({
    ...rolloutTargetsQuery(rollout, { agent }),
    refetchInterval: POLL_MILLIS,
  });
  const target = targets.data?.items.find((each) => each.agentId === agent);
  return (
    <Dialog title={target?.hostname ?? 'Agent'} open onClose={onClose}>
      <QueryState query={targets} what="this agent" skeleton={<Skeleton lines={6} />}>
        {() =>
          target ? (
            <Target target={target} />
          ) : (
            <EmptyState icon="search" title="The agent is not in this rollout" />
          )
        }
      </QueryState>
    </Dialog>
  );
}

function Target({ target }: { target: RolloutTarget }) {
  const { waiting, progress } = target;
  // While it waits, that is what was said last.
  const error = waiting?.code === 'merge' ? undefined : (progress?.error ?? target.lastError);
  return (
    <div className={styles.target}>
      <p className={styles.head}>
        <Status status={targetStatus(target.status, target.waiting)} variant="pill" />
        {target.attempts > 1 && <span>attempt {target.attempts}</span>}
        <Link to={`/agents/${target.agentId}`}>Open the agent</Link>
      </p>
      {waiting && (
        <p>
          {waiting.code === 'merge' ? (
            <Linked text={sentence(waiting.text)} />
          ) : (
            sentence(waiting.text)
          )}
          {waiting.until && (
            <>
              {' ('}
              <Countdown until={waiting.until} />
              {')'}
            </>
          )}
          . Next: {waiting.next}
        </p>
      )}
      {error && (
        <p className={styles.error}>{target.reason === 'data_flow' ? error : sentence(error)}</p>
      )}
      {progress && (
        <ol className={styles.steps}>
          {progress.steps.map((step) => (
            <Step key={step.name} step={step} downloadPercent={progress.downloadPercent} />
          ))}
        </ol>
      )}
    </div>
  );
}

const ICONS: Record<RolloutStep['status'], IconName> = {
  pending: 'unknown',
  running: 'progress',
  done: 'checkCircle',
  failed: 'crossCircle',
  skipped: 'offline',
};

/** Steps whose API name is not the term that users see. */
const STEP_TEXTS = new Map([
  ['offered', 'Sent'],
  ['health_wait', 'Bake time'],
]);

const stepText = (name: string) => STEP_TEXTS.get(name) ?? sentence(name.replaceAll('_', ' '));

function Step({
  step,
  downloadPercent,
}: {
  step: RolloutStep;
  downloadPercent: number | undefined;
}) {
  const { startedAt, finishedAt } = step;
  return (
    <li data-status={step.status}>
      <Icon name={ICONS[step.status]} size={17} />
      <span className={styles.name}>{stepText(step.name)}</span>
      <span className={styles.time}>
        {step.status}
        {step.status === 'running' && downloadPercent !== undefined && `, ${downloadPercent} %`}
        {startedAt && finishedAt ? (
          ` in ${durationText(Date.parse(finishedAt) - Date.parse(startedAt))}`
        ) : startedAt ? (
          <>
            {step.status === 'running' ? ', started ' : ' '}
            <Time at={startedAt} />
          </>
        ) : null}
      </span>
      {step.detail && <span className={styles.detail}>{step.detail}</span>}
    </li>
  );
}
