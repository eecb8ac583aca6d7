import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { relaysQuery } from '../api/queries/artifacts';
import type { Relay } from '../api/types';
import { sizeText } from '../lib/sizeText';
import type { StatusWord } from '../lib/status';
import { Panel } from './Panel';
import styles from './RelaysPanel.module.css';
import { Status } from './Status';

/**
 * Hosts that give packages to the others of their site, and what that spared. Most servers have none,
 * and then there is nothing to see.
 */
export function RelaysPanel({
  fleet,
  version,
}: {
  /** Only relays of the sites of this fleet. */
  fleet?: string;
  /** Says of each whether it has this version. */
  version?: string;
}) {
  const { data } = useQuery(relaysQuery(fleet));
  const relays = data?.items ?? [];
  if (relays.length === 0) return null;
  const saved = relays.reduce((sum, { savedBytes }) => sum + savedBytes, 0);
  return (
    <Panel title="Site relays" note={`${sizeText(saved)} saved`} flush>
      <ul className={styles.rows}>
        {relays.map((relay) => (
          <li key={relay.agentId} className={styles.row}>
            <div className={styles.main}>
              <strong>{relay.site}</strong>
              <Link to={`/agents/${relay.agentId}`}>{relay.hostName || relay.url}</Link>
            </div>
            <div className={styles.state}>
              <Status status={statusOf(relay, version)} />
              <span>{heldText(relay, version)}</span>
              {relay.servedBytes > 0 && (
                <span>
                  {sizeText(relay.servedBytes)} served, {sizeText(relay.loadedBytes)} downloaded
                </span>
              )}
            </div>
          </li>
        ))}
      </ul>
    </Panel>
  );
}

function has(relay: Relay, version: string): boolean {
  return relay.archives.some((archive) => archive.version === version);
}

function statusOf(relay: Relay, version: string | undefined): StatusWord {
  if (!relay.used) return { tone: 'unknown', word: 'Not used' };
  if (!relay.online) return { tone: 'unknown', word: 'Offline' };
  if (version && !has(relay, version)) return { tone: 'waiting', word: 'Waiting' };
  return { tone: 'ok', word: 'Ready' };
}

function heldText(relay: Relay, version: string | undefined): string {
  if (!relay.used)
    return `needs a token with the label relay=${relay.site}, and relays switched on`;
  if (version) return has(relay, version) ? `has ${version}` : `does not have ${version} yet`;
  const versions = new Set(relay.archives.map((archive) => archive.version ?? 'an old file'));
  return versions.size === 0 ? 'nothing cached yet' : `cached: ${[...versions].join(', ')}`;
}
