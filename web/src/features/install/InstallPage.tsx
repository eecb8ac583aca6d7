import { useQuery } from '@tanstack/react-query';
import { type FormEvent, useId, useState } from 'react';
import { useSearchParams } from 'react-router';
import { fleetListQuery } from '../../shared/api/queries/fleets';
import { installBundlesQuery } from '../../shared/api/queries/install';
import { systemInfoQuery } from '../../shared/api/queries/system';
import type { InstallBundles, InstallCommandsRequest } from '../../shared/api/types';
import { Button } from '../../shared/ui/Button';
import { EmptyState } from '../../shared/ui/EmptyState';
import labelled from '../../shared/ui/labelled.module.css';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { SupervisorSettings, SupervisorStart } from '../../shared/ui/SupervisorSetup';
import { Tabs } from '../../shared/ui/Tabs';
import { ArrivalsPanel } from './ArrivalsPanel';
import { CommandPanel } from './CommandPanel';
import {
  HOST_PACKAGES,
  type Host,
  isToken,
  MORE_FIELDS,
  platformsOf,
  platformText,
  REQUIRED_FIELDS,
  requestOf,
  TOKEN_SOURCES,
  tokenFileExample,
} from './host';
import styles from './InstallPage.module.css';
import { KubernetesSteps } from './KubernetesSteps';
import { LinuxFields } from './LinuxFields';
import { ReleaseCheckNotice } from './ReleaseCheckNotice';
import { TokenField } from './TokenField';

const TABS = [
  { id: 'host', label: 'Linux or Windows', to: '/install' },
  { id: 'kubernetes', label: 'Kubernetes', to: '/install?on=kubernetes' },
] as const;

/** One command brings a host here: what it is, the command, and the host itself when it arrives. */
export default function InstallPage() {
  const [search] = useSearchParams();
  const isCluster = search.get('on') === 'kubernetes';
  return (
    <>
      {isCluster ? (
        <PageHeader title="Add a cluster" note="install and enroll collectors with Helm" />
      ) : (
        <PageHeader title="Add a host" note="install and enroll a collector with one command" />
      )}
      <Tabs label="Where to install" current={isCluster ? 'kubernetes' : 'host'} tabs={TABS} />
      {isCluster ? <KubernetesSteps /> : <HostSteps />}
    </>
  );
}

function HostSteps() {
  const bundles = useQuery(installBundlesQuery);
  return (
    <QueryState query={bundles} what="the installers" skeleton={<Skeleton lines={8} />}>
      {(data) => (data.items.length === 0 ? <ByHand bundles={data} /> : <Steps bundles={data} />)}
    </QueryState>
  );
}

function ByHand({ bundles }: { bundles: InstallBundles }) {
  return (
    <div className={styles.steps}>
      <EmptyState icon="plug" title="This server has no installer">
        {bundles.reason === 'local_build' && 'This server was built from source. '}
        Set <code>install.bundleDir</code> to the installers of its package. For testing, run{' '}
        <code>scripts/dev --bundle</code>.
      </EmptyState>
      <Panel title="Connect a collector manually">
        <div className={styles.command}>
          <SupervisorSettings />
          <p>Then start it:</p>
          <SupervisorStart />
        </div>
      </Panel>
    </div>
  );
}

function Steps({ bundles }: { bundles: InstallBundles }) {
  const platforms = platformsOf(bundles);
  const info = useQuery(systemInfoQuery);
  const plain = info.data?.opampEndpoint.startsWith('ws:') ?? false;
  const [search] = useSearchParams();
  const [token, setToken] = useState('');
  const [request, setRequest] = useState<InstallCommandsRequest>();
  const [chosen, setHost] = useState<Host>({
    platform: platforms[0] ?? '',
    fleet: search.get('fleet') ?? '',
    site: {},
    tokenFrom: 'prompt',
    tokenFile: '',
    allow: HOST_PACKAGES.map(({ name }) => name),
    network: {},
  });
  // The only command for plain HTTP contains its token.
  const host: Host = plain ? { ...chosen, tokenFrom: 'command' } : chosen;
  const change = (next: Host) => {
    // The token may be limited to the previous fleet.
    if (next.fleet !== host.fleet) setToken('');
    setHost(next);
    setRequest(undefined);
  };
  return (
    <div className={styles.steps}>
      <ReleaseCheckNotice fleet={host.fleet} />
      <Panel title="1. Describe the host">
        <HostForm
          host={host}
          platforms={platforms}
          plain={plain}
          onChange={change}
          onSubmit={() => setRequest(requestOf(host, plain))}
          incomplete={host.tokenFrom !== 'file' && !isToken(token)}
        >
          <TokenField value={token} onChange={setToken} host={host} />
        </HostForm>
      </Panel>
      <CommandPanel request={request} token={token} />
      {request && <ArrivalsPanel platform={host.platform} />}
    </div>
  );
}

function HostForm({
  host,
  platforms,
  plain,
  onChange,
  onSubmit,
  incomplete,
  children,
}: {
  host: Host;
  platforms: string[];
  plain: boolean;
  onChange: (host: Host) => void;
  onSubmit: () => void;
  incomplete: boolean;
  children: React.ReactNode;
}) {
  const id = useId();
  const fleets = useQuery(fleetListQuery);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onSubmit();
  };
  const site = (field: { key: string; label: string; example: string }, required: boolean) => (
    <div key={field.key} className={labelled.field}>
      <label htmlFor={id + field.key}>{field.label}</label>
      <input
        id={id + field.key}
        required={required}
        maxLength={100}
        placeholder={field.example}
        value={host.site[field.key] ?? ''}
        onChange={(event) =>
          onChange({ ...host, site: { ...host.site, [field.key]: event.target.value } })
        }
      />
    </div>
  );
  return (
    <form className={styles.form} onSubmit={submit}>
      <div className={styles.fields}>
        <div className={labelled.field}>
          <label htmlFor={`${id}platform`}>Platform</label>
          <select
            id={`${id}platform`}
            value={host.platform}
            onChange={(event) => onChange({ ...host, platform: event.target.value })}
          >
            {platforms.map((platform) => (
              <option key={platform} value={platform}>
                {platformText(platform)}
              </option>
            ))}
          </select>
        </div>
        <div className={labelled.field}>
          <label htmlFor={`${id}fleet`}>Expected fleet</label>
          <select
            id={`${id}fleet`}
            value={host.fleet}
            onChange={(event) => onChange({ ...host, fleet: event.target.value })}
          >
            <option value="">Whichever matches</option>
            {fleets.data?.items.map(({ fleet }) => (
              <option key={fleet.name} value={fleet.name}>
                {fleet.name}
              </option>
            ))}
          </select>
        </div>
        {REQUIRED_FIELDS.map((field) => site(field, true))}
      </div>
      <details>
        <summary>More site details</summary>
        <div className={styles.fields}>{MORE_FIELDS.map((field) => site(field, false))}</div>
      </details>
      <LinuxFields host={host} onChange={onChange} />
      <fieldset className={styles.choice} disabled={plain}>
        <legend>Where the host gets its enrollment token</legend>
        {TOKEN_SOURCES.map(({ id: from, label }) => (
          <label key={from}>
            <input
              type="radio"
              name={`${id}from`}
              checked={host.tokenFrom === from}
              onChange={() =>
                onChange({
                  ...host,
                  tokenFrom: from,
                  tokenFile: host.tokenFile || tokenFileExample(host.platform),
                })
              }
            />
            {label}
          </label>
        ))}
      </fieldset>
      {host.tokenFrom === 'file' && (
        <div className={labelled.field}>
          <label htmlFor={`${id}file`}>Token file</label>
          <input
            id={`${id}file`}
            required
            maxLength={240}
            value={host.tokenFile}
            onChange={(event) => onChange({ ...host, tokenFile: event.target.value })}
          />
        </div>
      )}
      {children}
      <div>
        <Button variant="primary" type="submit" disabled={incomplete}>
          Show the command
        </Button>
      </div>
    </form>
  );
}
