import type { AgentEvent, AgentSummary, GitopsIssue, GitopsSync } from '../api/types';
import { assertNever } from './assertNever';

/** The status vocabulary: each has one icon, one colour and one pattern everywhere. */
export type Tone =
  'ok' | 'progressing' | 'waiting' | 'attention' | 'failed' | 'offline' | 'unknown';

/** `icon` replaces the tone's, where two states of one chart share a tone. */
export type StatusWord = { tone: Tone; word: string; icon?: 'arrowDown' | 'commit' };

/** How much an issue of the repository matters. */
export const SEVERITIES: Record<GitopsIssue['severity'], StatusWord> = {
  error: { tone: 'failed', word: 'Error' },
  warning: { tone: 'attention', word: 'Warning' },
  info: { tone: 'unknown', word: 'Note' },
};

/** The worst first. */
export const STATES = [
  'config_failed',
  'several_fleets',
  'config_error',
  'no_fleet',
  'unhealthy',
  'update_failed',
  'config_differs',
  'offline',
  'waiting',
  'applying',
  'ok',
] as const satisfies readonly AgentSummary['state'][];

export const UPDATERS = [
  'failed',
  'rolled_back',
  'updating',
  'ready',
  'none',
] as const satisfies readonly AgentSummary['updater'][];

/** How an agent is, in one word: the most important thing that is true of it. */
export function stateStatus(state: AgentSummary['state']): StatusWord {
  switch (state) {
    case 'config_failed':
      return { tone: 'failed', word: 'Config failed' };
    case 'several_fleets':
      return { tone: 'failed', word: 'Several fleets' };
    case 'config_error':
      return { tone: 'failed', word: 'Config error' };
    case 'unhealthy':
      return { tone: 'failed', word: 'Unhealthy' };
    case 'update_failed':
      return { tone: 'failed', word: 'Update failed' };
    case 'config_differs':
      return { tone: 'attention', word: 'Config differs' };
    case 'no_fleet':
      return { tone: 'attention', word: 'No fleet' };
    case 'offline':
      return { tone: 'offline', word: 'Offline' };
    case 'waiting':
      return { tone: 'waiting', word: 'Waiting for rollout' };
    case 'applying':
      return { tone: 'progressing', word: 'Applying' };
    case 'ok':
      return { tone: 'ok', word: 'Healthy' };
    default:
      return assertNever(state);
  }
}

const HEALTH_WORDS: Record<AgentSummary['healthState'], StatusWord> = {
  unhealthy: { tone: 'failed', word: 'Unhealthy' },
  dropping_data: { tone: 'failed', word: 'Dropping data', icon: 'arrowDown' },
  offline: stateStatus('offline'),
  starting: { tone: 'progressing', word: 'Starting' },
  unknown: { tone: 'unknown', word: 'Unknown' },
  healthy: { tone: 'ok', word: 'Healthy' },
};

/** For an agent that counts as `dropping_data`, but has lost nothing so far. */
export const QUEUED: StatusWord = { tone: 'attention', word: 'Queueing data' };

const SYNC_WORDS: Record<AgentSummary['syncState'], StatusWord> = {
  config_failed: stateStatus('config_failed'),
  several_fleets: stateStatus('several_fleets'),
  config_error: stateStatus('config_error'),
  no_fleet: stateStatus('no_fleet'),
  config_differs: stateStatus('config_differs'),
  waiting: stateStatus('waiting'),
  pending: { tone: 'waiting', word: 'Waiting for agent' },
  applying: stateStatus('applying'),
  unmanaged: { tone: 'unknown', word: 'Not managed' },
  in_sync: { tone: 'ok', word: 'In sync' },
};

export const HEALTH_STATES = Object.keys(HEALTH_WORDS);
export const SYNC_STATES = Object.keys(SYNC_WORDS);

/** Whether a collector works, regardless of its configuration. */
export function healthStateStatus(health: AgentSummary['healthState'], queued = false): StatusWord {
  return queued && health === 'dropping_data' ? QUEUED : HEALTH_WORDS[health];
}

/** Whether a collector runs what Git declares, regardless of its health. */
export function syncStateStatus(sync: AgentSummary['syncState']): StatusWord {
  return SYNC_WORDS[sync];
}

export function updaterStatus(updater: AgentSummary['updater']): StatusWord {
  switch (updater) {
    case 'none':
      return { tone: 'unknown', word: 'No updater' };
    case 'ready':
      return { tone: 'ok', word: 'Ready' };
    case 'updating':
      return { tone: 'progressing', word: 'Updating' };
    case 'failed':
      return { tone: 'failed', word: 'Update failed' };
    case 'rolled_back':
      return { tone: 'failed', word: 'Rolled back' };
    default:
      return assertNever(updater);
  }
}

export function connectionStatus(status: AgentSummary['status']): StatusWord {
  switch (status) {
    case 'online':
      return { tone: 'ok', word: 'Online' };
    case 'offline':
      return { tone: 'offline', word: 'Offline' };
    default:
      return assertNever(status);
  }
}

export function healthStatus(health: AgentSummary['health']): StatusWord {
  switch (health) {
    case 'healthy':
      return { tone: 'ok', word: 'Healthy' };
    case 'unhealthy':
      return { tone: 'failed', word: 'Unhealthy' };
    case 'unknown':
      return { tone: 'unknown', word: 'Unknown' };
    default:
      return assertNever(health);
  }
}

export function syncStatus(sync: AgentSummary['configSync']): StatusWord {
  switch (sync) {
    case 'in_sync':
      return { tone: 'ok', word: 'In sync' };
    case 'pending':
      return { tone: 'progressing', word: 'Applying' };
    case 'failed':
      return { tone: 'failed', word: 'Failed' };
    case 'drift':
      return { tone: 'waiting', word: 'Waiting for rollout' };
    case 'none':
      return { tone: 'unknown', word: 'Not managed' };
    default:
      return assertNever(sync);
  }
}

/** Whether the agent runs what it was offered. */
export function proofStatus(proof: AgentSummary['configProof']): StatusWord {
  switch (proof) {
    case 'verified':
      return { tone: 'ok', word: 'In sync' };
    case 'left_out':
      return { tone: 'unknown', word: 'Partly reported' };
    case 'differs':
      return { tone: 'attention', word: 'Differs' };
    case 'unknown':
      return { tone: 'unknown', word: 'Not compared' };
    default:
      return assertNever(proof);
  }
}

export function severityTone(severity: AgentEvent['severity']): Tone {
  switch (severity) {
    case 'error':
      return 'failed';
    case 'warning':
      return 'attention';
    case 'info':
      return 'unknown';
    default:
      return assertNever(severity);
  }
}

/** An accepted revision is not green: the server has read it, but no host may run it yet. */
export function syncResultStatus(result: GitopsSync['result']): StatusWord {
  switch (result) {
    case 'applied':
      return { tone: 'unknown', word: 'Accepted', icon: 'commit' };
    case 'unchanged':
      return { tone: 'unknown', word: 'Unchanged' };
    case 'invalid':
      return { tone: 'failed', word: 'Invalid' };
    case 'held_back':
      return { tone: 'waiting', word: 'Awaiting confirmation' };
    case 'error':
      return { tone: 'failed', word: 'Failed' };
    default:
      return assertNever(result);
  }
}

/** Status of a facet value that came as plain text; unknown values are shown as they are. */
export function facetStatus(dimension: string, value: string): StatusWord | undefined {
  const known: Record<string, Record<string, StatusWord>> = {
    status: { online: connectionStatus('online'), offline: connectionStatus('offline') },
    health: {
      healthy: healthStatus('healthy'),
      unhealthy: healthStatus('unhealthy'),
      unknown: healthStatus('unknown'),
    },
    configSync: {
      in_sync: syncStatus('in_sync'),
      pending: syncStatus('pending'),
      failed: syncStatus('failed'),
      drift: syncStatus('drift'),
      none: syncStatus('none'),
    },
    healthState: HEALTH_WORDS,
    syncState: SYNC_WORDS,
    state: Object.fromEntries(STATES.map((state) => [state, stateStatus(state)])),
    updater: Object.fromEntries(UPDATERS.map((updater) => [updater, updaterStatus(updater)])),
    configProof: {
      verified: proofStatus('verified'),
      left_out: proofStatus('left_out'),
      differs: proofStatus('differs'),
      unknown: proofStatus('unknown'),
    },
  };
  return known[dimension]?.[value];
}
