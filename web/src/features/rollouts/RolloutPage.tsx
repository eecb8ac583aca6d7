import { useQuery } from '@tanstack/react-query';
import { Link, useParams, useSearchParams } from 'react-router';
import { asApiError } from '../../shared/api/problem';
import { evidenceUrl, rolloutQuery } from '../../shared/api/queries/rollouts';
import type { Rollout } from '../../shared/api/types';
import { RolloutPipelines } from '../../shared/flow/PagePipelines';
import { Commits } from '../../shared/history/Commits';
import { EXECUTORS } from '../../shared/lib/executors';
import { packageVersion } from '../../shared/lib/hostPackages';
import { plural } from '../../shared/lib/numbers';
import { listedStatus, rolloutTitle } from '../../shared/lib/rollouts';
import { Breadcrumb } from '../../shared/ui/Breadcrumb';
import { Collapsed } from '../../shared/ui/Collapsed';
import { CommitLink } from '../../shared/ui/CommitLink';
import { EmptyState } from '../../shared/ui/EmptyState';
import { History } from '../../shared/ui/History';
import { IssueList } from '../../shared/ui/IssueList';
import { OldWarnings, splitIssues } from '../../shared/ui/OldWarnings';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { RelaysPanel } from '../../shared/ui/RelaysPanel';
import { Status } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import { Changes } from './Changes';
import { DataFlowPanel } from './DataFlow';
import { EndOfRollout } from './EndOfRollout';
import { FindingsPanel } from './FindingsPanel';
import { PinBanner } from './PinBanner';
import { PolicyPanel } from './PolicyPanel';
import styles from './RolloutPage.module.css';
import { TargetsPanel } from './TargetsPanel';
import { TimelinePanel } from './TimelinePanel';
import { VerdictPanel } from './VerdictPanel';
import { VolumePanel } from './VolumePanel';
import { leadingFinding } from './verdict';
import { WaveStepper } from './WaveStepper';

export default function RolloutPage() {
  const { id = '' } = useParams();
  const rollout = useQuery(rolloutQuery(id));
  const gone = rollout.isError && asApiError(rollout.error).status === 404;
  return (
    <>
      <Breadcrumb to="/rollouts" list="Rollouts" />
      {gone ? (
        <>
          <PageHeader title="Rollout not found" />
          <EmptyState
            icon="search"
            title="No rollout has this ID"
            action={<Link to="/rollouts">All rollouts</Link>}
          >
            Old rollouts are removed after a while. <code>{id}</code>
          </EmptyState>
        </>
      ) : (
        <QueryState query={rollout} what="this rollout" skeleton={<Skeleton lines={9} />}>
          {(data) => <View rollout={data} />}
        </QueryState>
      )}
    </>
  );
}

function View({ rollout }: { rollout: Rollout }) {
  const [search] = useSearchParams();
  const wave = search.get('wave');
  const { counts, causedBy, commits = [] } = rollout;
  const warnings = splitIssues(rollout.warnings ?? []);
  // A finding that leads the page is stated there only; the panels that repeat it start closed.
  const hasVerdict = leadingFinding(rollout) !== undefined;
  const hasRegression = hasVerdict && rollout.status === 'completed';
  // Under a regression, the waves' results from before it would contradict the verdict.
  const waves = (
    <Panel title="Waves" note={`${counts.succeeded} of ${plural(counts.total, 'agent')} succeeded`}>
      <WaveStepper
        waves={rollout.waves}
        rollout={rollout.status}
        current={rollout.currentWave}
        selected={wave === null ? undefined : Number(wave)}
      />
      <EndOfRollout
        estimate={rollout.estimate}
        awaitsApproval={rollout.status === 'waiting_approval'}
      />
    </Panel>
  );
  return (
    <>
      <PageHeader
        title={`${rollout.fleetName}: ${rolloutTitle(rollout)}`}
        marks={<Status status={listedStatus(rollout)} variant="pill" />}
        note={
          <>
            <span>
              fleet{' '}
              <Link to={`/fleets/${encodeURIComponent(rollout.fleetName)}`}>
                {rollout.fleetName}
              </Link>
            </span>
            {rollout.kind === 'version' && rollout.fromRef && (
              <span>from {packageVersion(rollout.fromRef)}</span>
            )}
            {rollout.description && <span>{rollout.description}</span>}
            {causedBy && (
              <span>
                commit <CommitLink sha={causedBy.sha} />
                {causedBy.author && ` by ${causedBy.author}`}
                {commits.length > 1 && `, and ${plural(commits.length - 1, 'earlier commit')}`}
              </span>
            )}
            <span>
              started {!causedBy && `by ${rollout.createdByName ?? rollout.createdBy} `}
              <Time at={rollout.createdAt} />
            </span>
            {rollout.executor && <span>updated by {EXECUTORS[rollout.executor]}</span>}
            {rollout.requestReason && <span>“{rollout.requestReason}”</span>}
          </>
        }
        actions={
          <a
            href={evidenceUrl(rollout.id)}
            download
            title="A signed record of what each host got, when, and who approved it"
          >
            {' '}
            Download signed report{' '}
          </a>
        }
      />
      {rollout.kind === 'config' && <PinBanner rollout={rollout} />}
      <VerdictPanel rollout={rollout} />
      <div className={styles.stack}>
        <FindingsPanel rollout={rollout} />
        <VolumePanel rollout={rollout} />
        {warnings.fresh.length > 0 && (
          <Panel title="New warnings" note="in this change">
            <IssueList issues={warnings.fresh} revision={rollout.gitCommit} />
          </Panel>
        )}
        {commits.length > 1 && (
          <Panel title="Commits" note="those that change this fleet">
            <Commits commits={commits} />
          </Panel>
        )}
        <Panel title="Changes" note="identical changes are grouped">
          <Changes rollouts={[rollout]} />
          <OldWarnings issues={warnings.old} revision={rollout.gitCommit} />
        </Panel>
        {!hasRegression && waves}
        {hasVerdict || (rollout.status === 'paused' && !rollout.failures) ? (
          <Collapsed summary="Agents, timeline and other details">
            <div className={styles.stack}>
              {hasRegression && waves}
              <Details rollout={rollout} />
            </div>
          </Collapsed>
        ) : (
          <Details rollout={rollout} />
        )}
      </div>
    </>
  );
}

function Details({ rollout }: { rollout: Rollout }) {
  const hasVerdict = leadingFinding(rollout) !== undefined;
  const flow = (
    <>
      <DataFlowPanel rollout={rollout} />
      {rollout.kind === 'config' && <RolloutPipelines id={rollout.id} />}
    </>
  );
  return (
    <>
      {!hasVerdict && flow}
      <div className={styles.grid}>
        <div className={styles.stack}>
          <TargetsPanel rollout={rollout} />
        </div>
        <div className={styles.stack}>
          <TimelinePanel rollout={rollout} collapsed={hasVerdict} />
          {rollout.executor === 'updater' && (
            <RelaysPanel fleet={rollout.fleetName} version={rollout.toRef} />
          )}
          <PolicyPanel rollout={rollout} />
          <History about={{ targetType: 'rollout', targetId: rollout.id }} />
        </div>
      </div>
      {hasVerdict && flow}
    </>
  );
}
