import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useParams } from 'react-router';
import { asApiError } from '../../shared/api/problem';
import { fleetQuery, promotionQuery } from '../../shared/api/queries/fleets';
import { fleetFlowQuery } from '../../shared/api/queries/flow';
import { gitopsStatusQuery } from '../../shared/api/queries/gitops';
import type { FleetDetail } from '../../shared/api/types';
import { FleetPipelines } from '../../shared/flow/PagePipelines';
import { Throughput } from '../../shared/flow/Throughput';
import { revisionWord } from '../../shared/lib/history';
import { listText } from '../../shared/lib/numbers';
import { duration } from '../../shared/lib/policy';
import { Breadcrumb } from '../../shared/ui/Breadcrumb';
import { Collapsed } from '../../shared/ui/Collapsed';
import { EmptyState } from '../../shared/ui/EmptyState';
import { Fact, Facts } from '../../shared/ui/Facts';
import { FileLink } from '../../shared/ui/FileLink';
import { History } from '../../shared/ui/History';
import { IssueList } from '../../shared/ui/IssueList';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Panel } from '../../shared/ui/Panel';
import { PolicyFacts } from '../../shared/ui/PolicyFacts';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { Status } from '../../shared/ui/Status';
import { VerificationStatus } from '../../shared/ui/VerificationStatus';
import { ContentsPanel } from './ContentsPanel';
import { FleetConfig } from './FleetConfig';
import { FleetMenu } from './FleetMenu';
import styles from './FleetPage.module.css';
import { FleetSummary } from './FleetSummary';
import { fleetHealth } from './fleetStatus';
import { HistoryPanel } from './HistoryPanel';
import { HostSecretsPanel } from './HostSecretsPanel';
import { HostsPanel } from './HostsPanel';
import { RestartButton } from './RestartButton';
import { RevisionBanner } from './RevisionBanner';
import { VersionPanel } from './VersionPanel';

export default function FleetPage() {
  const { name = '' } = useParams();
  const fleet = useQuery(fleetQuery(name));
  const revision = fleet.data?.status.revisionStatus;
  const flow = useQuery({ ...fleetFlowQuery(name), enabled: fleet.isSuccess }).data;
  const gone = fleet.isError && asApiError(fleet.error).status === 404;
  return (
    <>
      <Breadcrumb to="/fleets" list="Fleets" />
      <PageHeader
        title={name}
        marks={
          <>
            {fleet.data && (
              <Status
                status={fleetHealth(fleet.data.status.agents, flow?.agentsQueued)}
                variant="pill"
              />
            )}
            {revision && <Status status={revisionWord(revision)} variant="pill" />}
          </>
        }
        note={
          fleet.data?.fleet.description ||
          (fleet.data?.fleet.displayName !== name && fleet.data?.fleet.displayName) ||
          (gone ? 'not found' : ' ')
        }
        actions={
          fleet.data && (
            <>
              <RestartButton detail={fleet.data} />
              <FleetMenu detail={fleet.data} />
            </>
          )
        }
      />
      {fleet.data && <RevisionBanner detail={fleet.data} />}
      {gone ? (
        <EmptyState
          icon="search"
          title="The active revision has no fleet with this name"
          action={<Link to="/fleets">All fleets</Link>}
        />
      ) : (
        <QueryState query={fleet} what="this fleet" skeleton={<Skeleton lines={6} />}>
          {(data) => <FleetView key={name} detail={data} />}
        </QueryState>
      )}
    </>
  );
}

function FleetView({ detail }: { detail: FleetDetail }) {
  const { name } = detail.fleet;
  const { agents, revisionStatus: revision } = detail.status;
  // Decided when the page opens, so that a live update closes no panel that is in use.
  const [stopped] = useState(
    revision?.state === 'stopped' ||
      revision?.reason?.code === 'regression' ||
      (revision?.reason?.code === 'promotion' && revision.reason.next?.kind === 'question'),
  );
  const hasErrors = detail.issues.some(({ severity }) => severity === 'error');
  const issues = detail.issues.length > 0 && (
    <Panel title="Issues" note="in the latest revision" className={styles.wide}>
      <IssueList issues={detail.issues} />
    </Panel>
  );
  const details = (
    <>
      <FleetPipelines fleet={name} />
      <Throughput fleet={name} />
      <ContentsPanel fleet={name} />
      {!hasErrors && issues}
      <Settings detail={detail} />
    </>
  );
  return (
    <div className={styles.grid}>
      <FleetSummary fleet={name} agents={agents} revision={revision} />
      {hasErrors && issues}
      <HistoryPanel fleet={name} />
      {stopped ? (
        <Collapsed summary="Pipelines, versions, configuration and other details">
          <div className={styles.grid}>{details}</div>
        </Collapsed>
      ) : (
        details
      )}
    </div>
  );
}

function Settings({ detail }: { detail: FleetDetail }) {
  const { fleet, status } = detail;
  const gitops = useQuery(gitopsStatusQuery);
  const promotion = useQuery(promotionQuery(fleet.name)).data;
  return (
    <>
      <div className={styles.column}>
        <Panel title="Declared in Git">
          <Facts>
            <Fact name="Selector">
              {fleet.conditions.length > 0 ? (
                <ul>
                  {fleet.conditions.map((condition) => (
                    <li key={condition}>{condition}</li>
                  ))}
                </ul>
              ) : (
                'every collector'
              )}
            </Fact>
            <Fact name="Priority">{fleet.priority}</Fact>
            <Fact name="Blueprint">
              <Link to={`/blueprints/${encodeURIComponent(fleet.blueprint)}`}>
                {fleet.blueprint}
              </Link>
            </Fact>
            {promotion && promotion.after.length > 0 && (
              <Fact name="After">
                {listText(promotion.after)}, with a soak of {duration(promotion.soak)}
              </Fact>
            )}
            <Fact name="Version policy">
              <Link to={`/policies?name=${encodeURIComponent(fleet.rollout.versionPolicy)}`}>
                {fleet.rollout.versionPolicy}
              </Link>
            </Fact>
            <Fact name="Distribution">
              {fleet.collector.distribution ?? 'not managed'}{' '}
              {fleet.collector.distribution && (
                <VerificationStatus distribution={fleet.collector.distribution} onlyIfOff />
              )}
            </Fact>
            {fleet.host?.supervisorVersion && (
              <Fact name="Supervisor">{fleet.host.supervisorVersion}</Fact>
            )}
            {fleet.host?.updaterVersion && <Fact name="Updater">{fleet.host.updaterVersion}</Fact>}
            <Fact name="File">
              <FileLink
                template={gitops.data?.fileUrl}
                revision={fleet.source.commit}
                file={fleet.source.path}
                line={fleet.source.line ?? 0}
              />
            </Fact>
          </Facts>
        </Panel>
        <HostSecretsPanel fleet={fleet.name} />
      </div>
      <div className={styles.column}>
        <VersionPanel fleet={fleet.name} versions={status.versions} />
        <Panel
          title="Rollout policy"
          note="for configuration changes"
          actions={
            <Link to={`/policies?name=${encodeURIComponent(detail.configPolicy.name)}`}>
              {detail.configPolicy.name}
            </Link>
          }
        >
          <PolicyFacts policy={detail.configPolicy} />
        </Panel>
      </div>
      <HostsPanel fleet={fleet.name} />
      <FleetConfig fleet={fleet} revision={status.revisionStatus} />

      <History about={{ fleet: [fleet.name] }} className={styles.wide} />
    </>
  );
}
