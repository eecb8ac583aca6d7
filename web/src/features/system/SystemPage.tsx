import { useQuery } from '@tanstack/react-query';
import { systemInfoQuery } from '../../shared/api/queries/system';
import type { SystemInfo } from '../../shared/api/types';
import { serverUrl } from '../../shared/lib/base';
import { countText, plural } from '../../shared/lib/numbers';
import { CopyButton } from '../../shared/ui/CopyButton';
import { Fact, Facts } from '../../shared/ui/Facts';
import { HistoryButton } from '../../shared/ui/History';
import { Icon } from '../../shared/ui/Icon';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { RunbookLink } from '../../shared/ui/RunbookLink';
import { ScrollArea } from '../../shared/ui/ScrollArea';
import { Status } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import table from '../../shared/ui/table.module.css';
import { noticesQuery } from './notices';
import styles from './SystemPage.module.css';

/** What runs here: for whoever writes a report, plans an upgrade or looks for a missing replica. */
export default function SystemPage() {
  const info = useQuery(systemInfoQuery);
  return (
    <>
      <PageHeader
        title="System"
        actions={<HistoryButton name="System" about={{ targetType: 'system' }} />}
        note={info.data ? `myriarch ${info.data.version}` : ' '}
      />
      <div className={styles.grid}>
        <QueryState query={info} what="the server" skeleton={<Skeleton lines={8} />}>
          {(data) => (
            <>
              <Replicas info={data} />
              <Server info={data} />
            </>
          )}
        </QueryState>
        <Licences />
      </div>
    </>
  );
}

function Replicas({ info }: { info: SystemInfo }) {
  const versions = new Set(info.replicas.map((replica) => replica.version));
  return (
    <Panel
      title="Replicas"
      note={plural(info.replicas.length, 'replica')}
      flush
      className={styles.wide}
    >
      {versions.size > 1 && (
        <p className={styles.note}>
          <Icon name="info" /> Replicas are running {versions.size} different versions. That's
          normal during an upgrade.
        </p>
      )}
      <ScrollArea label="Table of replicas">
        <table className={table.table}>
          <thead>
            <tr>
              <th scope="col">Replica</th>
              <th scope="col">Role</th>
              <th scope="col">Version</th>
              <th scope="col" className={table.number}>
                Connections
              </th>
              <th scope="col">Started</th>
              <th scope="col">Last seen</th>
            </tr>
          </thead>
          <tbody>
            {info.replicas.map((replica) => (
              <tr key={replica.id}>
                <th scope="row" className={styles.replica}>
                  {replica.id}
                  {replica.id === info.replicaId && (
                    <span className={styles.muted}> serving this page</span>
                  )}
                </th>
                <td>
                  {replica.isLeader ? (
                    <Status status={{ tone: 'ok', word: 'Leader' }} />
                  ) : (
                    <span className={styles.muted}>Standby</span>
                  )}
                </td>
                <td>{replica.version}</td>
                <td className={table.number}>{countText(replica.connections)}</td>
                <td>
                  <Time at={replica.startedAt} />
                </td>
                <td>
                  <Time at={replica.lastHeartbeatAt} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </ScrollArea>
      {info.leaderId === undefined && (
        <p className={styles.note}>
          <Icon name="warning" /> There's no leader, so rollouts and Git syncs are waiting. A
          replica takes over within seconds once the database is reachable.
        </p>
      )}
    </Panel>
  );
}

function Server({ info }: { info: SystemInfo }) {
  const address = (text: string, what: string) => (
    <span className={styles.address}>
      <code>{text}</code>
      <CopyButton text={text} label={`Copy ${what}`} />
    </span>
  );
  return (
    <Panel title="Server">
      <Facts>
        <Fact name="Version">{info.version}</Fact>
        <Fact name="Built from">
          {info.commit ? address(info.commit, 'the commit') : 'unknown commit'}
        </Fact>
        <Fact name="Address">{address(info.publicUrl, 'the address')}</Fact>
        <Fact name="OpAMP address">{address(info.opampEndpoint, 'the OpAMP address')}</Fact>
        <Fact name="Database">{info.database.serverVersion}</Fact>
        <Fact name="Schema">{info.database.migrationVersion}</Fact>
        {info.certificateExpiresAt && (
          <Fact name="Certificate">
            expiry <Time at={info.certificateExpiresAt} />
          </Fact>
        )}
        <Fact name="Maintenance">
          <p>
            <RunbookLink name="upgrade" />
          </p>
          <p>
            <RunbookLink name="restore" />
          </p>
        </Fact>
        <Fact name="API">
          <a href={serverUrl('openapi.yaml')}>openapi.yaml</a>
        </Fact>
      </Facts>
    </Panel>
  );
}

function Licences() {
  const notices = useQuery(noticesQuery);
  return (
    <Panel
      title="Licences"
      note={notices.data && plural(notices.data.length, 'component')}
      actions={<a href={serverUrl('licenses')}>Full text</a>}
      flush
    >
      <QueryState query={notices} what="the licences" skeleton={<Skeleton lines={5} />}>
        {(all) => (
          <ScrollArea label="Components and their licences" className={styles.licences}>
            <table className={table.table}>
              <thead>
                <tr>
                  <th scope="col">Component</th>
                  <th scope="col">Licence</th>
                </tr>
              </thead>
              <tbody>
                {all.map((notice) => (
                  <tr key={notice.name}>
                    <th scope="row" className={styles.component}>
                      {notice.name}
                    </th>
                    <td>{notice.licence}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          </ScrollArea>
        )}
      </QueryState>
    </Panel>
  );
}
