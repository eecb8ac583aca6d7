import type { AgentDetail } from '../../shared/api/types';
import { assertNever } from '../../shared/lib/assertNever';
import { classNames } from '../../shared/lib/classNames';
import type { StatusWord } from '../../shared/lib/status';
import { Hash } from '../../shared/ui/Hash';
import { Panel } from '../../shared/ui/Panel';
import { Status } from '../../shared/ui/Status';
import styles from './PackagesPanel.module.css';

export type AgentPackage = NonNullable<AgentDetail['agent']['packageStatus']>['packages'][string];

/** What the agent says of its packages; nothing for one that has none, as most supervisors. */
export function PackagesPanel({ agent }: { agent: AgentDetail }) {
  const { packages = {}, errorMessage } = agent.agent.packageStatus ?? {};
  const all = Object.values(packages);
  if (all.length === 0 && !errorMessage) return null;
  return (
    <Panel title="Packages" note={all.length} flush>
      {errorMessage && (
        <p className={styles.whole}>
          <Status status={{ tone: 'failed', word: 'The offer was rejected' }} />
          <span className={styles.error}>{errorMessage}</span>
        </p>
      )}
      <ul>
        {all.map((each) => (
          <Item key={each.name} item={each} />
        ))}
      </ul>
    </Panel>
  );
}

function Item({ item }: { item: AgentPackage }) {
  const name = item.name || 'the agent itself';
  return (
    <li className={styles.item}>
      <p className={styles.head}>
        <span className={classNames(styles.name, !item.name && styles.none)}>{name}</span>
        <Status status={packageStatus(item)} variant="quiet" />
      </p>
      <p className={styles.versions}>
        <Versions item={item} />
        {item.agentHasHash && <Hash value={item.agentHasHash} what={`hash of ${name}`} />}
      </p>
      {item.status === 'downloading' && item.downloadPercent !== undefined && (
        <progress
          className={styles.progress}
          max={100}
          value={item.downloadPercent}
          aria-label={`Download of ${name}`}
        />
      )}
      {item.errorMessage && <p className={styles.error}>{item.errorMessage}</p>}
    </li>
  );
}

/** What it has, and what it was offered when that is another one. */
function Versions({ item }: { item: AgentPackage }) {
  const { agentHasVersion, serverOfferedVersion } = item;
  return (
    <>
      <span>{agentHasVersion ?? 'not installed'}</span>
      {serverOfferedVersion && serverOfferedVersion !== agentHasVersion && (
        <span>desired: {serverOfferedVersion}</span>
      )}
    </>
  );
}

export function packageStatus({ status, downloadPercent }: AgentPackage): StatusWord {
  switch (status) {
    case 'installed':
      return { tone: 'ok', word: 'Installed' };
    case 'install_pending':
      return { tone: 'waiting', word: 'Waiting to install' };
    case 'downloading':
      return {
        tone: 'progressing',
        word: downloadPercent === undefined ? 'Downloading' : `Downloading, ${downloadPercent} %`,
      };
    case 'installing':
      return { tone: 'progressing', word: 'Installing' };
    case 'install_failed':
      return { tone: 'failed', word: 'Installation failed' };
    default:
      return assertNever(status);
  }
}
