import { useQuery } from '@tanstack/react-query';
import { Link, useParams, useSearchParams } from 'react-router';
import { asApiError } from '../../shared/api/problem';
import { evidenceUrl, rolloutQuery } from '../../shared/api/queries/rollouts';
import type { Rollout } from '../../shared/api/types';
import { EXECUTORS } from '../../shared/lib/executors';
import { plural } from '../../shared/lib/numbers';
import { headlineOf, refText, rolloutStatus } from '../../shared/lib/rollouts';
import { Breadcrumb } from '../../shared/ui/Breadcrumb';
import { EmptyState } from '../../shared/ui/EmptyState';
import { History } from '../../shared/ui/History';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { RelaysPanel } from '../../shared/ui/RelaysPanel';
import { RunbookLink } from '../../shared/ui/RunbookLink';
import { Status } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import { Actions } from './Actions';
import { Changes } from './Changes';
import { EndOfRollout } from './EndOfRollout';
import { HeadlinePanel } from './HeadlinePanel';
import { PolicyPanel } from './PolicyPanel';
import styles from './RolloutPage.module.css';
import { TargetsPanel } from './TargetsPanel';
import { TimelinePanel } from './TimelinePanel';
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
  const { counts } = rollout;
  return (
    <>
      <PageHeader
        title={`${rollout.fleetName}: ${rollout.kind === 'config' ? 'configuration' : 'version'} ${refText(rollout.kind, rollout.toRef)}`}
        marks={<Status status={rolloutStatus(rollout.status)} variant="pill" />}
        note={
          <>
            <span>
              fleet{' '}
              <Link to={`/fleets/${encodeURIComponent(rollout.fleetName)}`}>
                {rollout.fleetName}
              </Link>
            </span>
            {rollout.fromRef && <span>from {refText(rollout.kind, rollout.fromRef)}</span>}
            <span>
              by {rollout.createdByName ?? rollout.createdBy} <Time at={rollout.createdAt} />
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
            Evidence
          </a>
        }
      />
      <HeadlinePanel headline={headlineOf(rollout)}>
        <Actions rollout={rollout} />
        {(rollout.status === 'paused' || rollout.status === 'failed') && (
          <RunbookLink name="release" />
        )}
      </HeadlinePanel>
      <div className={styles.stack}>
        <Panel
          title="Waves"
          note={`${counts.succeeded} of ${plural(counts.total, 'agent')} succeeded`}
        >
          <WaveStepper
            waves={rollout.waves}
            rollout={rollout.status}
            current={rollout.currentWave}
            selected={wave === null ? undefined : Number(wave)}
          />
          <EndOfRollout estimate={rollout.estimate} />
        </Panel>
        <div className={styles.grid}>
          <div className={styles.stack}>
            <TargetsPanel rollout={rollout} />
            <Panel title="Changes" note="identical changes are grouped">
              <Changes id={rollout.id} kind={rollout.kind} />
            </Panel>
          </div>
          <div className={styles.stack}>
            <TimelinePanel rollout={rollout} />
            {rollout.executor === 'updater' && (
              <RelaysPanel fleet={rollout.fleetName} version={rollout.toRef} />
            )}
            <PolicyPanel rollout={rollout} />
            <History about={{ targetType: 'rollout', targetId: rollout.id }} />
          </div>
        </div>
      </div>
    </>
  );
}
