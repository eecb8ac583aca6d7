import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { AgentDetail } from '../../shared/api/types';
import { assertNever } from '../../shared/lib/assertNever';
import { sentence } from '../../shared/lib/sentence';
import type { Tone } from '../../shared/lib/status';
import { EmptyState } from '../../shared/ui/EmptyState';
import { Fact, Facts } from '../../shared/ui/Facts';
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
  if (
    agent.configSync === 'none' &&
    !assignment.desiredConfigHash &&
    !effectiveConfigHash &&
    !agent.revisionChoice
  ) {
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
        <Rendered assignment={assignment} />
        <Desired agent={agent} />
        {agent.configFailure && <Failed failure={agent.configFailure} />}
        <Reported agent={agent.agent} failure={agent.configFailure} />
        <Effective agent={agent} />
      </ol>
      <Hashes agent={agent} />
    </Panel>
  );
}

type Assignment = AgentDetail['agent']['assignment'];

function Rendered({ assignment }: { assignment: Assignment }) {
  const { error, assignedConfigHash, fleetName = '', assignedAt } = assignment;
  const tone = error ? 'failed' : assignedConfigHash ? 'ok' : 'unknown';
  return (
    <Step tone={tone} name="Rendered" at={assignedAt}>
      {error ? (
        <LongText text={error} />
      ) : assignedConfigHash ? (
        `for fleet ${fleetName}`
      ) : (
        'nothing'
      )}
    </Step>
  );
}

function Desired({ agent }: { agent: AgentDetail }) {
  const { desiredConfigHash, assignedConfigHash } = agent.agent.assignment;
  const current = desiredConfigHash === assignedConfigHash;
  const why = agent.revisionChoice && <p>{sentence(agent.revisionChoice.message)}.</p>;
  if (!desiredConfigHash)
    return (
      <Step tone="unknown" name="Desired">
        {why ?? 'nothing yet'}
      </Step>
    );
  return (
    <Step
      tone={current && agent.summary.revisionStatus?.upToDate !== false ? 'ok' : 'waiting'}
      name="Desired"
    >
      {why ?? (current ? 'as rendered' : 'an earlier configuration')}
    </Step>
  );
}

/** For support and for matching logs. They are no commits, so they stay out of the steps. */
function Hashes({ agent: { agent, configFailure } }: { agent: AgentDetail }) {
  const hashes = Object.entries({
    Rendered: agent.assignment.assignedConfigHash,
    Desired: agent.assignment.desiredConfigHash,
    Failed: configFailure?.hash,
    'Last reported': agent.remoteConfig.lastHash,
    Effective: agent.effectiveConfigHash,
  });
  return (
    <details className={styles.hashes}>
      <summary>Content hashes</summary>
      <Facts>
        {hashes.map(
          ([name, hash]) =>
            hash && (
              <Fact key={name} name={name}>
                <Hash value={hash} what={`hash: ${name}`} />
              </Fact>
            ),
        )}
      </Facts>
      <p>
        The effective configuration includes the collector's defaults, so its hash is different.
      </p>
    </details>
  );
}

type Failure = NonNullable<AgentDetail['configFailure']>;

function Failed({ failure }: { failure: Failure }) {
  return (
    <Step tone="failed" name="Failed" at={failure.failedAt}>
      <LongText text={failure.cause || 'no error reported'} />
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
      <Step tone="attention" name="Rolled back" at={updatedAt}>
        the supervisor applied the previous configuration
      </Step>
    );
  }
  if (status === 'failed' && failure && lastHash === failure.hash) return null;
  const other =
    lastHash !== undefined && lastHash !== agent.assignment.desiredConfigHash
      ? 'for a different configuration'
      : '';
  const shared = { name: 'Apply status', at: updatedAt };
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
          <ReportedError text={errorMessage || 'failed (no error reported)'} />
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
function effectiveTone({ agent, proof, configSync, summary }: AgentDetail): Tone {
  if (!agent.effectiveConfigHash) {
    return 'unknown';
  }
  if (proof.result === 'differs') {
    return 'attention';
  }
  return configSync === 'in_sync' && summary.revisionStatus?.well ? 'ok' : 'unknown';
}

function effectiveText({ agent, proof, configSync, summary }: AgentDetail): string {
  if (!agent.effectiveConfigHash) {
    return 'not reported';
  }
  switch (proof.result) {
    case 'verified':
      return configSync === 'in_sync' && summary.revisionStatus?.upToDate
        ? 'in sync'
        : 'matches the desired configuration';
    case 'left_out':
      return 'reported values match the desired configuration';
    case 'differs':
      return 'differs from the desired configuration';
    case 'unknown':
      return 'as reported by the collector';
    default:
      return assertNever(proof.result);
  }
}

function Effective({ agent }: { agent: AgentDetail }) {
  return (
    <Step tone={effectiveTone(agent)} name="Effective" at={agent.agent.effectiveConfigUpdatedAt}>
      {effectiveText(agent)}
    </Step>
  );
}

function Step({
  tone,
  name,
  at,
  children,
}: {
  tone: Tone;
  name: string;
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
