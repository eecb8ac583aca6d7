import { useQuery } from '@tanstack/react-query';
import { useId, useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { fleetListQuery } from '../../shared/api/queries/fleets';
import { helmCommandQuery } from '../../shared/api/queries/install';
import { systemInfoQuery } from '../../shared/api/queries/system';
import type { HelmCommand } from '../../shared/api/types';
import { listText } from '../../shared/lib/numbers';
import { CopyButton } from '../../shared/ui/CopyButton';
import { Icon } from '../../shared/ui/Icon';
import labelled from '../../shared/ui/labelled.module.css';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { ScrollArea } from '../../shared/ui/ScrollArea';
import { ArrivalsPanel } from './ArrivalsPanel';
import { isToken } from './host';
import styles from './InstallPage.module.css';
import { TokenField } from './TokenField';

const TOKEN_VARIABLE = 'MYRIARCH_ENROLLMENT_TOKEN';

/** The Helm command for a fleet, or the command that writes fleets for a cluster. */
export function KubernetesSteps() {
  const id = useId();
  const [search, setSearch] = useSearchParams();
  const fleet = search.get('fleet') ?? '';
  const fleets = useQuery(fleetListQuery);
  const [token, setToken] = useState('');
  return (
    <div className={styles.steps}>
      <Panel title="1. Choose the fleet">
        <div className={styles.form}>
          <div className={labelled.field}>
            <label htmlFor={id}>Fleet</label>
            <select
              id={id}
              value={fleet}
              onChange={({ target }) =>
                setSearch(
                  { on: 'kubernetes', ...(target.value && { fleet: target.value }) },
                  { replace: true },
                )
              }
            >
              <option value="">New fleets for pod logs and cluster metrics</option>
              {fleets.data?.items.map(({ fleet: { name } }) => (
                <option key={name} value={name}>
                  {name}
                </option>
              ))}
            </select>
          </div>
          {fleet && <TokenField value={token} onChange={setToken} />}
        </div>
      </Panel>
      {fleet ? <Install fleet={fleet} token={token} /> : <NewFleets />}
      {fleet && <ArrivalsPanel />}
    </div>
  );
}

function NewFleets() {
  const info = useQuery(systemInfoQuery);
  return (
    <Panel title="2. Write the fleets">
      <QueryState query={info} what="the server's address" skeleton={<Skeleton lines={3} />}>
        {({ opampEndpoint }) => (
          <div className={styles.command}>
            <p>
              Run this in your repository, then commit and push. It writes fleets for node agents, a
              cluster collector and gateways, and prints the Helm command.
            </p>
            {!opampEndpoint.startsWith('wss:') && <NoTls />}
            <Command
              text={`myrctl init --kubernetes --server ${opampEndpoint} \\\n  --destination otlp-http --param endpoint=https://otlp.example.com:4318`}
            />
            <p className={styles.note}>
              Replace the destination with your backend, or with another from{' '}
              <Link to="/catalogue">the catalogue</Link>. For a private CA, add{' '}
              <code>--ca-file</code>. After the push, choose <code>kubernetes-node</code> above to
              get a token and the same Helm command.
            </p>
          </div>
        )}
      </QueryState>
    </Panel>
  );
}

function Install({ fleet, token }: { fleet: string; token: string }) {
  const helm = useQuery(helmCommandQuery(fleet));
  return (
    <Panel title="2. Install the chart">
      <QueryState query={helm} what="the Helm command" skeleton={<Skeleton lines={5} />}>
        {(data) => <Helm helm={data} token={token} />}
      </QueryState>
    </Panel>
  );
}

function Helm({ helm, token }: { helm: HelmCommand; token: string }) {
  const exported = isToken(token) ? `export ${TOKEN_VARIABLE}=${token}\n` : '';
  const missing = helm.variables.filter((name) => !(exported && name === TOKEN_VARIABLE));
  return (
    <div className={styles.command}>
      <p>
        {missing.length > 0
          ? `Export ${listText(missing)}, then run this in Bash or Zsh.`
          : 'Run this in Bash or Zsh.'}{' '}
        {helm.valuesFile ? (
          <>
            It reads <code>{helm.valuesFile}</code> of your repository, and installs all its
            workloads.
          </>
        ) : (
          <>
            For a private CA, add <code>--set-file ca.pem=FILE</code>.
          </>
        )}
      </p>
      {helm.insecure && <NoTls />}
      <Command text={exported + helm.command} />
      {exported && (
        <p className={styles.note}>The token will end up in your clipboard and shell history.</p>
      )}
    </div>
  );
}

function Command({ text }: { text: string }) {
  return (
    <>
      <CopyButton text={text} label="Copy the command" word="Copy the command" />
      <ScrollArea label="Command" className={styles.text}>
        <pre>{text}</pre>
      </ScrollArea>
    </>
  );
}

function NoTls() {
  return (
    <p className={styles.warning}>
      <Icon name="warning" size={15} /> This server uses plain HTTP. Pods connect only with TLS, so
      the command will refuse its address.
    </p>
  );
}
