import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { systemInfoQuery } from '../../shared/api/queries/system';
import { plural } from '../../shared/lib/numbers';
import { CopyButton } from '../../shared/ui/CopyButton';
import { Fact, Facts } from '../../shared/ui/Facts';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { Time } from '../../shared/ui/Time';
import styles from './ServerPanel.module.css';
import { StopChanges } from './StopChanges';

export function ServerPanel() {
  const info = useQuery(systemInfoQuery);
  return (
    <Panel
      title="Server"
      note={info.data && `myriarch ${info.data.version}`}
      actions={<Link to="/system">Details</Link>}
    >
      <QueryState query={info} what="the server" skeleton={<Skeleton lines={3} />}>
        {(data) => (
          <Facts>
            <Fact name="OpAMP address">
              <span className={styles.address}>
                <code>{data.opampEndpoint}</code>
                <CopyButton text={data.opampEndpoint} label="Copy the OpAMP address" />
              </span>
            </Fact>
            {data.replicas.map((replica) => (
              <Fact key={replica.id} name={replica.isLeader ? 'Leader' : 'Replica'}>
                <span title={replica.id} className={styles.replica}>
                  {replica.id}
                </span>
                <span className={styles.note}>
                  {plural(replica.connections, 'connection')}, seen{' '}
                  <Time at={replica.lastHeartbeatAt} />
                </span>
              </Fact>
            ))}
            <Fact name="Started">
              <Time at={data.startedAt} />
            </Fact>
          </Facts>
        )}
      </QueryState>
      {info.data?.readOnly.enabled === false && <StopChanges />}
    </Panel>
  );
}
