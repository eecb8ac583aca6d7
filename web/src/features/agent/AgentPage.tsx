import { useQuery } from '@tanstack/react-query';
import { Suspense } from 'react';
import { Link, useParams, useSearchParams } from 'react-router';
import { asApiError } from '../../shared/api/problem';
import { agentQuery } from '../../shared/api/queries/agents';
import { agentFlowQuery } from '../../shared/api/queries/flow';
import type { AgentDetail } from '../../shared/api/types';
import { kindLabel } from '../../shared/lib/agentKinds';
import { HealthStatus, SyncStatus } from '../../shared/ui/AgentStatus';
import { Breadcrumb } from '../../shared/ui/Breadcrumb';
import { EmptyState } from '../../shared/ui/EmptyState';
import { ErrorBoundary } from '../../shared/ui/ErrorBoundary';
import { Hash } from '../../shared/ui/Hash';
import { History } from '../../shared/ui/History';
import { lazyPage } from '../../shared/ui/lazyPage';
import { PageHeader } from '../../shared/ui/PageHeader';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { Status } from '../../shared/ui/Status';
import { Tabs } from '../../shared/ui/Tabs';
import { Time } from '../../shared/ui/Time';
import { AgentActions } from './AgentActions';
import styles from './AgentPage.module.css';
import { CauseLine } from './CauseLine';
import { ComponentsPanel, typesOf, useComponents } from './ComponentsPanel';
import { EventsPanel } from './EventsPanel';
import { LogsTab } from './LogsTab';
import { SummaryTab } from './SummaryTab';
import { TemporaryChangeLine } from './TemporaryChangeLine';

const ConfigTab = lazyPage(() => import('./ConfigTab'));

const TABS = ['summary', 'config', 'logs', 'events', 'components', 'history'] as const;
type Tab = (typeof TABS)[number];

export default function AgentPage() {
  const { id = '' } = useParams();
  const agent = useQuery(agentQuery(id));
  const gone = agent.isError && asApiError(agent.error).status === 404;
  return (
    <>
      <Breadcrumb to="/agents" list="Agents" />
      {gone ? (
        <>
          <PageHeader title="Agent not found" />
          <EmptyState
            icon="search"
            title="No agent has this ID"
            action={<Link to="/agents">All agents</Link>}
          >
            It may have been removed. <code>{id}</code>
          </EmptyState>
        </>
      ) : (
        <QueryState query={agent} what="this agent" skeleton={<Skeleton lines={9} />}>
          {(data) => <Agent agent={data} />}
        </QueryState>
      )}
    </>
  );
}

function Agent({ agent }: { agent: AgentDetail }) {
  const { summary } = agent;
  const [search] = useSearchParams();
  const tab: Tab = TABS.find((each) => each === search.get('tab')) ?? 'summary';
  const base = `/agents/${summary.id}`;
  const flow = useQuery({
    ...agentFlowQuery(summary.id),
    enabled: summary.healthState === 'dropping_data',
  }).data;
  const components = useComponents(agent);
  const count = Object.values(components.data?.components ?? {}).reduce(
    (sum, types) => sum + typesOf(types).length,
    0,
  );
  return (
    <>
      <PageHeader
        title={summary.hostname || summary.id}
        marks={
          <>
            <HealthStatus agent={summary} queued={flow?.dropping?.queued} variant="pill" />
            <SyncStatus agent={summary} variant="pill" />
            {summary.status === 'offline' && (
              <span className={styles.before}>
                {summary.healthy !== undefined &&
                  `last ${summary.healthy ? 'healthy' : 'unhealthy'} `}
                <Time at={agent.agent.health?.updatedAt ?? summary.lastSeenAt} />
              </span>
            )}
            {agent.identityConflict?.quarantined && (
              <Status status={{ tone: 'attention', word: 'Quarantined' }} variant="pill" />
            )}
          </>
        }
        note={
          <>
            <span>
              {kindLabel(summary.kind)} · {summary.serviceName || 'no service name'}{' '}
              {summary.version || '(version not reported)'}
            </span>
            {summary.fleetName && (
              <span>
                fleet{' '}
                <Link to={`/fleets/${encodeURIComponent(summary.fleetName)}`}>
                  {summary.fleetName}
                </Link>
              </span>
            )}
            <span className={styles.id}>
              ID <Hash value={summary.id} what="agent ID" end />
            </span>
          </>
        }
        actions={<AgentActions agent={agent} />}
      />
      <CauseLine agent={agent} dropping={flow?.dropping} />
      {agent.agent.temporaryChangeId && (
        <TemporaryChangeLine
          agent={summary.id}
          fleet={summary.fleetName}
          id={agent.agent.temporaryChangeId}
        />
      )}
      <Tabs
        label="Agent views"
        current={tab}
        tabs={[
          { id: 'summary', label: 'Summary', to: base },
          { id: 'config', label: 'Configuration', to: `${base}?tab=config` },
          { id: 'logs', label: 'Logs', to: `${base}?tab=logs` },
          { id: 'events', label: 'Events', to: `${base}?tab=events` },
          {
            id: 'components',
            label: 'Components',
            to: `${base}?tab=components`,
            count: count > 0 ? count : undefined,
          },
          { id: 'history', label: 'History', to: `${base}?tab=history` },
        ]}
      />
      <ErrorBoundary key={tab}>
        <TabContent tab={tab} agent={agent} />
      </ErrorBoundary>
    </>
  );
}

function TabContent({ tab, agent }: { tab: Tab; agent: AgentDetail }) {
  switch (tab) {
    case 'summary':
      return <SummaryTab agent={agent} />;
    case 'config':
      return (
        <Suspense fallback={<Skeleton lines={9} />}>
          <ConfigTab agent={agent} />
        </Suspense>
      );
    case 'logs':
      return <LogsTab id={agent.summary.id} />;
    case 'events':
      return <EventsPanel id={agent.summary.id} />;
    case 'components':
      return <ComponentsPanel agent={agent} />;
    case 'history':
      return <History about={{ targetType: 'agent', targetId: agent.summary.id }} />;
  }
}
