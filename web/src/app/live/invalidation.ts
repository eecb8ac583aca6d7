import type { QueryClient, QueryKey } from '@tanstack/react-query';
import { agentKeys } from '../../shared/api/queries/agents';
import { auditKeys } from '../../shared/api/queries/audit';
import { blueprintKeys } from '../../shared/api/queries/blueprints';
import { commitKeys } from '../../shared/api/queries/commits';
import { fleetKeys } from '../../shared/api/queries/fleets';
import { gitopsKeys } from '../../shared/api/queries/gitops';
import { releaseKeys } from '../../shared/api/queries/releases';
import { rolloutKeys } from '../../shared/api/queries/rollouts';
import { systemKeys } from '../../shared/api/queries/system';
import type { LiveMessage } from './parser';

/** Shortest time between two reads of the same thing. */
export const INTERVAL_MILLIS = 1_000;

/** The same for the overview, for which the server counts everything. */
export const OVERVIEW_MILLIS = 5_000;

function fieldOf(message: LiveMessage, field: 'id' | 'name'): string | undefined {
  try {
    const data: unknown = JSON.parse(message.data);
    const value =
      typeof data === 'object' && data !== null
        ? (data as Record<string, unknown>)[field]
        : undefined;
    return typeof value === 'string' ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Which queries an event makes old: the only place where events meet queries. */
export function keysOf(message: LiveMessage): readonly QueryKey[] {
  switch (message.event) {
    case 'agent.updated':
    case 'agent.removed': {
      const id = fieldOf(message, 'id');
      const shared = [agentKeys.lists, agentKeys.allFacets];
      return id ? [agentKeys.one(id), ...shared] : [agentKeys.all];
    }
    case 'fleet.updated': {
      const name = fieldOf(message, 'name');
      // A commit's stages and an agent's revision status come from the fleet's history.
      const shared = [fleetKeys.all, commitKeys.all, agentKeys.lists, systemKeys.stats];
      return name ? [fleetKeys.versions(name), ...shared] : shared;
    }
    case 'gitops.synced':
      return [
        gitopsKeys.all,
        commitKeys.all,
        blueprintKeys.all,
        fleetKeys.all,
        fleetKeys.allVersions,
        systemKeys.stats,
      ];
    case 'rollout.updated': {
      const id = fieldOf(message, 'id');
      const shared = [rolloutKeys.lists, commitKeys.all, systemKeys.stats];
      return id
        ? [rolloutKeys.one(id), ...shared]
        : [rolloutKeys.all, commitKeys.all, systemKeys.stats];
    }
    case 'release.new':
      return [releaseKeys.all, systemKeys.stats, fleetKeys.allVersions];
    case 'stats.changed':
      return [systemKeys.stats];
    case 'system.changed':
      return [systemKeys.info, systemKeys.stats, rolloutKeys.all, agentKeys.details]; // what may be done to them
    case 'audit.recorded':
      return [auditKeys.live];
    case 'resync':
      return [
        agentKeys.all,
        auditKeys.live,
        blueprintKeys.all,
        commitKeys.all,
        fleetKeys.all,
        fleetKeys.allVersions,
        gitopsKeys.all,
        releaseKeys.all,
        rolloutKeys.all,
        systemKeys.stats,
        systemKeys.info,
      ];
    default:
      return []; // a newer server may say more
  }
}

/**
 * Marks queries as old, each key at most once a second, and not while it is being read: a server
 * that answers slowly would otherwise be asked again before it could answer. What is on the screen
 * is read again at once, the rest when it is next shown.
 */
export class Invalidator {
  private readonly waiting = new Map<string, ReturnType<typeof setTimeout>>();
  private readonly lastAt = new Map<string, number>();

  constructor(private readonly client: QueryClient) {}

  take(message: LiveMessage): void {
    for (const key of keysOf(message)) this.invalidate(key);
  }

  /** Everything that is shown, for example after a gap in the stream. */
  takeAll(): void {
    this.take({ event: 'resync', data: '' });
  }

  stop(): void {
    for (const timer of this.waiting.values()) clearTimeout(timer);
    this.waiting.clear();
    this.lastAt.clear();
  }

  private invalidate(key: QueryKey): void {
    const name = JSON.stringify(key);
    if (this.waiting.has(name)) return;
    const interval = key[0] === systemKeys.stats[0] ? OVERVIEW_MILLIS : INTERVAL_MILLIS;
    const wait = Math.max(0, (this.lastAt.get(name) ?? 0) + interval - Date.now());
    this.waiting.set(
      name,
      setTimeout(() => this.flush(name, key), wait),
    );
  }

  private flush(name: string, key: QueryKey): void {
    this.waiting.delete(name);
    this.lastAt.set(name, Date.now());
    if (this.lastAt.size > 500) this.lastAt.clear();
    if (this.client.isFetching({ queryKey: key }) > 0) {
      this.invalidate(key);
      return;
    }
    void this.client.invalidateQueries({ queryKey: key });
  }
}
