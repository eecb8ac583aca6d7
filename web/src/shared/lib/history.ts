import type {
  AgentSummary,
  CommitFleetState,
  HistoryEntry,
  HistoryReason,
  RevisionStatus,
} from '../api/types';
import { plural } from './numbers';
import { sentence } from './sentence';
import type { StatusWord } from './status';

export const COMMIT_STATES: Record<CommitFleetState['commitState'], StatusWord> = {
  waiting: { tone: 'waiting', word: 'Waiting' },
  rolling_out: { tone: 'progressing', word: 'Rolling out' },
  stopped: { tone: 'attention', word: 'Stopped' },
  in_effect: { tone: 'ok', word: 'In effect' },
  undone: { tone: 'offline', word: 'Undone' },
};

/** Whether the fleet has its latest change, and single hosts lack it. */
export function lacksOnlyHosts(reason: HistoryReason | undefined): boolean {
  return reason?.code === 'catch_up' || reason?.code === 'not_applied';
}

/** What is wrong with a revision that runs and is not well. */
function faultOf(reason: HistoryReason | undefined): StatusWord {
  if (reason?.code === 'regression') return { tone: 'failed', word: 'Regression' };
  if (reason?.code === 'no_agents') return { tone: 'unknown', word: 'No agents' };
  return {
    tone: 'attention',
    word: lacksOnlyHosts(reason) ? 'Partly running' : 'Unconfirmed',
  };
}

/** The state of a change in a fleet. The latest one in effect is green only if it is well. */
export function entryStatus({ commitState, state, well, reason }: HistoryEntry): StatusWord {
  const status = COMMIT_STATES[commitState];
  const faulty = state === 'running' ? !well : reason.code === 'regression';
  return commitState === 'in_effect' && faulty ? { ...status, tone: faultOf(reason).tone } : status;
}

/** A running rollout has a question only while it waits, and its first detail says for what. */
const FAULTS: HistoryReason['code'][] = [
  'rollout',
  'regression',
  'rollout_paused',
  'stopped_rollout',
  'promotion',
];

/** What went wrong, if an operator has to decide on it. A reason's own sentence has only the state. */
export function findingOf(reason: HistoryReason | undefined): string | undefined {
  if (reason?.next?.kind !== 'question') return undefined;
  // During a blocked sync, a step with an undo is about a failure of what the fleet runs.
  const hasFault = ['rejected', 'held_back'].includes(reason.code)
    ? reason.next.answers.some(({ kind }) => kind === 'undo')
    : FAULTS.includes(reason.code);
  return hasFault ? reason.details[0] : undefined;
}

/** Whether it is up to date, and no warning casts doubt on that. */
export function isConfirmed(status: RevisionStatus): boolean {
  return status.well && !status.warnings;
}

/** How a fleet or an agent compares with Git. */
export function revisionWord(status: RevisionStatus): StatusWord {
  const warning = status.warnings?.[0];
  if (status.well)
    return warning
      ? {
          tone: warning.code === 'export_stopped' ? 'failed' : 'attention',
          word: sentence(warning.title),
        }
      : { tone: 'ok', word: 'Up to date' };
  const { tone, word } =
    status.state === 'running' ? faultOf(status.reason) : COMMIT_STATES[status.state];
  if (status.commitsBehind > 0)
    return { tone, word: `${plural(status.commitsBehind, 'commit')} behind` };
  return { tone, word };
}

/** The server's status line, with the subject of the running commit in place of its hash. */
export function statusText({ text, running }: RevisionStatus): string {
  return sentence(
    running?.subject ? text.replace(running.label, () => `“${running.subject}”`) : text,
  );
}

/** The lines below an agent in a list: what is wrong with it, and why it is behind. */
export function agentNotes({ cause = '', state, revisionStatus: status }: AgentSummary): string[] {
  const behind = status && !status.well ? statusText(status) : '';
  const repeats = behind && (state === 'waiting' || status?.text.includes(cause));
  return [repeats ? '' : cause, behind].filter(Boolean).map(sentence);
}

/** Whether a check blames a commit on the fleet's own hosts. It then leads a stop of exports too. */
export function hasSuspect(fleet: string, { reason }: Pick<RevisionStatus, 'reason'>): boolean {
  const problem = reason?.next?.problem;
  return problem?.fleet === fleet && problem.hostCount > 0 && problem.commits.length > 0;
}
