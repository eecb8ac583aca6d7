import type {
  Rollout,
  RolloutCounts,
  RolloutSummary,
  RolloutTarget,
  RolloutWave,
  Waiting,
} from '../api/types';
import type { Segment } from '../ui/SplitBar';
import { assertNever } from './assertNever';
import { commitName } from './gitops';
import { HOST_PACKAGE_TITLES, packageVersion } from './hostPackages';
import { plural } from './numbers';
import { sentence } from './sentence';
import type { StatusWord, Tone } from './status';

export function rolloutStatus(status: RolloutSummary['status']): StatusWord {
  switch (status) {
    case 'pending':
      return { tone: 'unknown', word: 'Pending' };
    case 'running':
      return { tone: 'progressing', word: 'Running' };
    case 'waiting_approval':
      return { tone: 'waiting', word: 'Awaiting approval' };
    case 'paused':
      return { tone: 'attention', word: 'Paused' };
    case 'completed':
      return { tone: 'ok', word: 'Completed' };
    case 'failed':
      return { tone: 'failed', word: 'Failed' };
    case 'aborted':
      return { tone: 'offline', word: 'Aborted' };
    case 'rolling_back':
      return { tone: 'progressing', word: 'Rolling back' };
    case 'rolled_back':
      return { tone: 'offline', word: 'Rolled back' };
    case 'superseded':
      return { tone: 'offline', word: 'Superseded' };
    default:
      return assertNever(status);
  }
}

/** A wave that was under way when its rollout ended or failed does not run any more. */
export function waveStatus(
  status: RolloutWave['status'],
  rollout: RolloutSummary['status'],
): StatusWord {
  const ended = ['failed', 'aborted', 'superseded', 'rolled_back'].includes(rollout);
  switch (status) {
    case 'pending':
      return { tone: 'unknown', word: 'Not started' };
    case 'waiting_approval':
      return ended
        ? { tone: 'unknown', word: 'Not started' }
        : { tone: 'waiting', word: 'Awaiting approval' };
    case 'running':
      if (rollout === 'paused') return { tone: 'attention', word: 'Paused' };
      return ended
        ? { tone: 'offline', word: 'Stopped' }
        : { tone: 'progressing', word: 'Running' };
    case 'completed':
      return { tone: 'ok', word: 'Done' };
    case 'failed':
      return { tone: 'failed', word: 'Too many failures' };
    case 'skipped':
      return { tone: 'offline', word: 'No agents' };
    default:
      return assertNever(status);
  }
}

/** After its bake time, a target stays `verifying` until a check judges it. */
export function targetStatus(status: RolloutTarget['status'], waiting?: Waiting): StatusWord {
  switch (status) {
    case 'pending':
      if (waiting?.code === 'exporter') return { tone: 'waiting', word: 'Waiting for exporter' };
      return waiting?.code === 'backlog'
        ? { tone: 'waiting', word: 'Waiting for queue' }
        : { tone: 'unknown', word: 'Pending' };
    case 'waiting_window':
      return { tone: 'waiting', word: 'Waiting for window' };
    case 'in_progress':
      return { tone: 'progressing', word: 'In progress' };
    case 'verifying':
      return {
        tone: 'progressing',
        word: waiting?.code === 'check' ? 'Verifying' : 'In bake time',
      };
    case 'succeeded':
      return { tone: 'ok', word: 'Succeeded' };
    case 'failed':
      return { tone: 'failed', word: 'Failed' };
    case 'skipped':
      return { tone: 'offline', word: 'Skipped' };
    case 'cancelled':
      return { tone: 'offline', word: 'Cancelled' };
    case 'rolled_back':
      return { tone: 'offline', word: 'Rolled back' };
    default:
      return assertNever(status);
  }
}

type Group = {
  tone: Tone;
  word: string;
  statuses: readonly RolloutTarget['status'][];
  count: (counts: RolloutCounts) => number;
};

/** What became of targets, in the order of the bars. The key is in addresses. */
export const TARGET_GROUPS = {
  succeeded: {
    tone: 'ok',
    word: 'Succeeded',
    statuses: ['succeeded'],
    count: (counts) => counts.succeeded,
  },
  progress: {
    tone: 'progressing',
    word: 'In progress',
    statuses: ['in_progress', 'verifying'],
    count: (counts) => counts.inProgress,
  },
  window: {
    tone: 'waiting',
    word: 'Waiting for window',
    statuses: ['waiting_window'],
    count: (counts) => counts.waitingWindow,
  },
  failed: {
    tone: 'failed',
    word: 'Failed',
    statuses: ['failed'],
    count: (counts) => counts.failed,
  },
  back: {
    tone: 'offline',
    word: 'Rolled back',
    statuses: ['rolled_back'],
    count: (counts) => counts.rolledBack,
  },
  skipped: {
    tone: 'offline',
    word: 'Skipped',
    statuses: ['skipped'],
    count: (counts) => counts.skipped,
  },
  cancelled: {
    tone: 'offline',
    word: 'Cancelled',
    statuses: ['cancelled'],
    count: (counts) => counts.cancelled,
  },
  pending: {
    tone: 'unknown',
    word: 'Pending',
    statuses: ['pending'],
    count: (counts) => counts.pending,
  },
} as const satisfies Record<string, Group>;

export type TargetGroup = keyof typeof TARGET_GROUPS;

/** The parts of a bar, each with its way to the list when `link` is given. */
export function targetSegments(
  counts: RolloutCounts,
  link?: (group: TargetGroup) => string,
): Segment[] {
  return Object.entries(TARGET_GROUPS).map(([name, { tone, word, count }]) => ({
    tone,
    word,
    count: count(counts),
    ...(link && { to: link(name as TargetGroup) }),
  }));
}

/** Targets to which nothing happens any more. */
export function finalCount(counts: RolloutCounts): number {
  return counts.total - counts.pending - counts.waitingWindow - counts.inProgress;
}

function waitingTone(code: Waiting['code']): Tone {
  switch (code) {
    case 'operator':
    case 'backlog':
    case 'secret':
    case 'read_only':
      return 'attention';
    case 'applying':
    case 'health_wait':
    case 'check':
    case 'running_proof':
    case 'reconnect':
    case 'artifact':
    case 'executor':
      return 'progressing';
    default:
      return 'waiting';
  }
}

/** What does not grow old. The page counts the seconds until a check is asked again. */
function waitingText({ code, text }: Waiting): string {
  return code === 'check' ? text.replace(/, (next in \w+|being asked)$/, '') : text;
}

export type Headline = {
  tone: Tone;
  text: string;
  /** Why it ended. */
  detail?: string | undefined;
  since?: string | undefined;
  /** When the wait ends in any case. */
  until?: string | undefined;
  /** The text names a request that somebody has to merge. */
  toMerge?: boolean;
  /** How many agents succeeded, failed and were skipped. */
  results?: string | undefined;
  /** What the checks say of the change so far. */
  verdict?: string;
  /** The most common error of its agents. */
  error?: string | undefined;
};

/** Whether failures have stopped it, as opposed to an operator who paused it. */
export function isStoppedByFailures(rollout: RolloutSummary | Rollout): boolean {
  if (rollout.status !== 'paused') {
    return rollout.status === 'failed';
  }
  return 'waves' in rollout
    ? rollout.waves.some((wave) => wave.status === 'failed')
    : rollout.failures !== undefined;
}

function resultsText({ counts, failures }: RolloutSummary | Rollout): string {
  const unhealthy = counts.unhealthyBefore ? ` (${counts.unhealthyBefore} unhealthy before)` : '';
  const back = counts.rolledBack > 0 ? `, ${counts.rolledBack} rolled back` : '';
  const failed = failures?.agents ?? counts.failed;
  return `${counts.succeeded} succeeded, ${failed} failed, ${counts.skipped} skipped${unhealthy}${back}`;
}

/** Where a rollout stands in one sentence: why it waits in the words of the server, or how far it is. */
export function headlineOf(rollout: RolloutSummary | Rollout): Headline {
  const stopped = isStoppedByFailures(rollout);
  const asksOperator = rollout.status === 'paused' && rollout.waiting?.code === 'operator';
  return {
    ...stateOf(rollout),
    ...(stopped && asksOperator && { tone: 'failed' }),
    results: finalCount(rollout.counts) > 0 ? resultsText(rollout) : undefined,
    error: rollout.failures?.mostCommonError,
  };
}

function stateOf(rollout: RolloutSummary | Rollout): Headline {
  const { counts, status, waiting } = rollout;
  const done = `${finalCount(counts)} of ${plural(counts.total, 'agent')} done`;
  if (waiting) {
    const stopped = status === 'failed' ? 'failed' : waitingTone(waiting.code);
    return {
      tone: stopped,
      text: sentence(waitingText(waiting) || rolloutStatus(status).word),
      since: waiting.since,
      until: waiting.until,
      ...(waiting.code === 'merge' && { toMerge: true }),
    };
  }
  if ('regression' in rollout && rollout.regression) {
    return { tone: 'failed', text: `Regression: ${rollout.regression}`, since: rollout.finishedAt };
  }
  const { tone, word } = rolloutStatus(status);
  if (rollout.finishedAt) {
    const result = `${word}: ${counts.succeeded} of ${plural(counts.total, 'agent')} succeeded`;
    return {
      tone,
      text: result,
      detail: rollout.statusReason && sentence(rollout.statusReason),
      since: rollout.finishedAt,
    };
  }
  const applying = counts.inProgress - counts.verifying;
  const parts = [
    done,
    applying > 0 ? `${applying} in progress` : '',
    counts.verifying > 0 ? `${counts.verifying} in bake time` : '',
  ];
  return {
    tone,
    text: `${word}: ${parts.filter(Boolean).join(', ')}`,
    detail:
      status === 'rolling_back'
        ? rollout.statusReason && sentence(rollout.statusReason)
        : undefined,
    since: rollout.startedAt ?? rollout.createdAt,
  };
}

function hasRegression(rollout: RolloutSummary | Rollout): boolean {
  return 'waves' in rollout
    ? (rollout.analysis?.findings ?? []).some(({ severity }) => severity === 'regression')
    : rollout.regression !== undefined;
}

/** The status as shown. To the server a rollout that waits for a merge is running. */
export function listedStatus(rollout: RolloutSummary | Rollout): StatusWord {
  const { status, waiting } = rollout;
  if (hasRegression(rollout)) return { tone: 'failed', word: 'Regression' };
  if (status === 'paused' && isStoppedByFailures(rollout))
    return { tone: 'failed', word: 'Paused' };
  return waiting?.code === 'merge'
    ? { tone: 'waiting', word: 'Needs a merge' }
    : rolloutStatus(status);
}

/** Whether a person has to do something before it goes on, or about its regression. */
export function needsPerson(rollout: RolloutSummary): boolean {
  return (
    ['waiting_approval', 'paused', 'failed'].includes(rollout.status) ||
    rollout.waiting?.code === 'merge' ||
    hasRegression(rollout)
  );
}

/** `3:07` in the last hour, then `2 h 5 min`. */
export function countdownText(millis: number): string {
  const seconds = Math.max(0, Math.ceil(millis / 1_000));
  if (seconds >= 3_600) {
    const minutes = Math.floor((seconds % 3_600) / 60);
    const hours = Math.floor(seconds / 3_600);
    return hours >= 48 ? `${Math.floor(hours / 24)} d` : `${hours} h ${minutes} min`;
  }
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/** What a rollout delivers: the subject of its commit, or the collector version. */
export function rolloutTitle(rollout: RolloutSummary | Rollout): string {
  const { kind, toRef, causedBy, purpose, expedited } = rollout;
  if (purpose === 'restart') return 'Restart';
  // A revert's revision can be another team's commit, so the title has no hash.
  if (purpose === 'revert') return expedited ? 'Expedited undo' : 'Undo';
  if (rollout.toDistribution) return `Move to ${rollout.toDistribution} ${toRef}`;
  if (rollout.hostPackage)
    return `${HOST_PACKAGE_TITLES[rollout.hostPackage]} ${packageVersion(toRef)}`;
  if (kind === 'version') return `Version ${toRef}`;
  const commit = commitName(causedBy ?? { sha: toRef, subject: '' });
  if (rollout.catchUp) return `Catch-up of offline agents: ${commit}`;
  // Besides a catch-up, only an unpin gives the rollout of a commit a reason.
  return rollout.requestReason ? `Unpin, with all changes up to: ${commit}` : commit;
}

/** `2 ("few")`: names such as "all" cannot stand alone in a sentence. */
export function waveLabel({ index, name }: Pick<RolloutWave, 'index' | 'name'>): string {
  return `${index + 1} ("${name}")`;
}

/** Agents that run something older only because their turn in a rollout has not come. */
export function agentsInLine(rollouts: readonly RolloutSummary[]): number {
  return rollouts
    .filter((rollout) => rollout.kind === 'config')
    .reduce((sum, { counts }) => sum + counts.pending + counts.waitingWindow, 0);
}
