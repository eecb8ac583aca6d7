import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { AgentDetail } from '../../shared/api/types';
import { assertNever } from '../../shared/lib/assertNever';
import type { Tone } from '../../shared/lib/status';
import { EmptyState } from '../../shared/ui/EmptyState';
import { Hash } from '../../shared/ui/Hash';
import { Icon } from '../../shared/ui/Icon';
import { LongText } from '../../shared/ui/LongText';
import { Panel } from '../../shared/ui/Panel';
import { toneIcon } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import styles from './ConfigSteps.module.css';
import { Collapsed, ReportedError } from './ReportedError';

/** The way of a configuration from Git to the collector, and where it stands. */
export function ConfigSteps({ agent }: { agent: AgentDetail }) {
  const { assignment, effectiveConfigHash, kind, id } = agent.agent;
  if (agent.configSync === 'none' && !assignment.desiredConfigHash && !effectiveConfigHash) {
    return (
      <Panel title="Configuration">
        <EmptyState icon="file" title="No configuration assigned">
          {assignment.error ||
            (kind === 'collector'
              ? 'No fleet in Git matches this agent.'
              : 'Only collectors get a configuration.')}
        </EmptyState>
      </Panel>
    );
  }
  return (
    <Panel title="Configuration" actions={<Link to={`/agents/${id}?tab=config`}>Compare</Link>}>
      <ol className={styles.steps}>
        <Assigned assignment={assignment} />
        <Offered assignment={assignment} />
        {agent.configFailure && <Failed failure={agent.configFailure} />}
        <Reported agent={agent.agent} failure={agent.configFailure} />
        <Effective agent={agent} />
      </ol>
    </Panel>
  );
}

type Assignment = AgentDetail['agent']['assignment'];

function Assigned({ assignment }: { assignment: Assignment }) {
  const tone = assignment.error ? 'failed' : assignment.assignedConfigHash ? 'ok' : 'unknown';
  return (
    <Step
      tone={tone}
      name="Declared in Git"
      hash={assignment.assignedConfigHash}
      at={assignment.assignedAt}
    >
      {assignment.error ? (
        <LongText text={assignment.error} />
      ) : (
        !assignment.assignedConfigHash && 'nothing'
      )}
    </Step>
  );
}

function Offered({ assignment }: { assignment: Assignment }) {
  if (!assignment.desiredConfigHash)
    return (
      <Step tone="unknown" name="Offered">
        nothing yet
      </Step>
    );
  const current = assignment.desiredConfigHash === assignment.assignedConfigHash;
  return (
    <Step tone={current ? 'ok' : 'waiting'} name="Offered" hash={assignment.desiredConfigHash}>
      {current ? 'same as Git' : 'an earlier one; the new one is waiting to roll out'}
    </Step>
  );
}

type Failure = NonNullable<AgentDetail['configFailure']>;

function Failed({ failure }: { failure: Failure }) {
  return (
    <Step tone="failed" name="Failed" hash={failure.hash} at={failure.failedAt}>
      <LongText text={failure.cause || 'no reason given'} />
      {failure.error !== failure.cause && <Collapsed label="Full message" text={failure.error} />}
    </Step>
  );
}

function Reported({
  agent,
  failure,
}: {
  agent: AgentDetail['agent'];
  failure: Failure | undefined;
}) {
  const { status, lastHash, errorMessage, updatedAt } = agent.remoteConfig;
  if (failure?.rolledBack) {
    return (
      <Step tone="attention" name="Rolled back" hash={lastHash} at={updatedAt}>
        the supervisor applied the previous configuration
      </Step>
    );
  }
  if (status === 'failed' && failure && lastHash === failure.hash) return null;
  const other =
    lastHash !== undefined && lastHash !== agent.assignment.desiredConfigHash
      ? 'for a different configuration'
      : '';
  const shared = { name: 'Agent response', hash: lastHash, at: updatedAt };
  switch (status) {
    case 'applied':
      return (
        <Step {...shared} tone={other ? 'unknown' : 'ok'}>
          {other ? `applied, ${other}` : 'applied'}
        </Step>
      );
    case 'applying':
      return (
        <Step {...shared} tone="progressing">
          applying
        </Step>
      );
    case 'failed':
      return (
        <Step {...shared} tone="failed">
          <ReportedError text={errorMessage || 'failed, no reason given'} />
        </Step>
      );
    case 'unset':
      return (
        <Step {...shared} tone="unknown">
          none yet
        </Step>
      );
  }
}

/** What nobody reported is unknown, whatever the agent says of the configuration it was offered. */
function effectiveTone({ agent, proof, configSync }: AgentDetail): Tone {
  if (!agent.effectiveConfigHash) {
    return 'unknown';
  }
  if (proof.result === 'differs') {
    return 'attention';
  }
  return configSync === 'in_sync' ? 'ok' : 'unknown';
}

function effectiveText({ agent, proof }: AgentDetail): string {
  if (!agent.effectiveConfigHash) {
    return 'not reported';
  }
  switch (proof.result) {
    case 'verified':
      return 'matches the offer';
    case 'left_out':
      return 'reported values match the offer';
    case 'differs':
      return 'differs from the offer';
    case 'unknown':
      return 'as reported by the collector';
    default:
      return assertNever(proof.result);
  }
}

function Effective({ agent }: { agent: AgentDetail }) {
  return (
    <Step
      tone={effectiveTone(agent)}
      name="Effective"
      hash={agent.agent.effectiveConfigHash}
      at={agent.agent.effectiveConfigUpdatedAt}
    >
      {effectiveText(agent)}
    </Step>
  );
}

function Step({
  tone,
  name,
  hash,
  at,
  children,
}: {
  tone: Tone;
  name: string;
  hash?: string | undefined;
  at?: string | undefined;
  children?: ReactNode;
}) {
  return (
    <li className={styles.step} data-tone={tone}>
      <span className={styles.mark}>
        <Icon name={toneIcon(tone)} size={17} />
      </span>
      <div className={styles.body}>
        <p className={styles.head}>
          <span className={styles.name}>{name}</span>
          {hash && <Hash value={hash} what={`hash: ${name}`} />}
          {at && (
            <span className={styles.at}>
              <Time at={at} />
            </span>
          )}
        </p>
        {children && <div className={styles.text}>{children}</div>}
      </div>
    </li>
  );
}
