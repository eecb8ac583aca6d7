import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Link } from 'react-router';
import { agentListQuery } from '../../shared/api/queries/agents';
import { artifactsQuery } from '../../shared/api/queries/artifacts';
import type { AgentSummary } from '../../shared/api/types';
import { announce } from '../../shared/lib/announce';
import { serverNow } from '../../shared/lib/clock';
import { stateStatus } from '../../shared/lib/status';
import { Icon } from '../../shared/ui/Icon';
import { Panel } from '../../shared/ui/Panel';
import { Status } from '../../shared/ui/Status';
import styles from './InstallPage.module.css';

const SHOWN = 10;

/** The hosts that have come since the page was opened, by name. Pods have no platform. */
export function ArrivalsPanel({ platform }: { platform?: string }) {
  const [since] = useState(serverNow);
  const agents = useQuery(
    agentListQuery({ kind: ['collector'], sort: '-firstSeenAt', limit: SHOWN }),
  );
  const arrived = (agents.data?.items ?? []).filter(
    (agent) => Date.parse(agent.firstSeenAt) >= since,
  );
  const newest = arrived[0]?.hostname;
  useEffect(() => {
    if (newest) announce(`${newest} has connected`);
  }, [newest]);
  const waitingForHost =
    arrived.length === 0
      ? 'Waiting for the host. It usually shows up here within a minute.'
      : 'Waiting for more hosts.';
  return (
    <Panel title={platform ? '3. Wait for it to connect' : '3. Wait for the pods to connect'}>
      <ul className={styles.arrivals} aria-label="Connected hosts">
        {arrived.map((agent) => (
          <Arrival key={agent.id} agent={agent} />
        ))}
      </ul>
      {platform && <Fetching platform={platform} />}
      <p className={styles.waiting} role="status">
        <Icon name="progress" className={styles.pulse} />
        {platform ? waitingForHost : 'Pods show up here when they have started.'}
      </p>
    </Panel>
  );
}

function Arrival({ agent }: { agent: AgentSummary }) {
  return (
    <li>
      <Link to={`/agents/${agent.id}`}>{agent.hostname || agent.id}</Link>
      <Status status={stateStatus(agent.state)} />
      <span className={styles.note}>
        {agent.fleetName ? `fleet ${agent.fleetName}` : 'no fleet'}, collector {agent.version}
      </span>
    </li>
  );
}

/** A first host of its kind waits until the server has the collector for it. */
function Fetching({ platform }: { platform: string }) {
  const artifacts = useQuery(artifactsQuery);
  const fetched = (artifacts.data?.items ?? []).filter(
    ({ os, arch, status }) => `${os}/${arch}` === platform && status !== 'ready',
  );
  return fetched.map((artifact) => (
    <p key={artifact.id} className={styles.waiting} role="status">
      <Icon name={artifact.status === 'failed' ? 'warning' : 'progress'} size={15} />
      {artifact.status === 'failed'
        ? `The server couldn't fetch ${artifact.distribution} ${artifact.version} and will retry: ${artifact.error}`
        : `The host is waiting for the server to fetch ${artifact.distribution} ${artifact.version}.`}
    </p>
  ));
}
