import type { AgentSummary, HistoryEntry, HistoryReason, RevisionStatus } from '../api/types';
import { plural } from './numbers';
import { sentence } from './sentence';
import type { StatusWord } from './status';

const STATES: Record<HistoryEntry['state'], StatusWord> = {
  waiting: { tone: 'waiting', word: 'Waiting' },
  rolling_out: { tone: 'progressing', word: 'Rolling out' },
  running: { tone: 'ok', word: 'Running' },
  stopped: { tone: 'attention', word: 'Stopped' },
  replaced: { tone: 'offline', word: 'Replaced' },
};

/** The state of a change in a fleet. It is green only if the server says that it is well. */
export function entryStatus({
  state,
  well,
  reason,
}: Pick<HistoryEntry, 'state' | 'well'> & {
  reason?: Pick<HistoryReason, 'code'> | undefined;
}): StatusWord {
  if (state !== 'running' || well) return STATES[state];
  if (reason?.code === 'regression') return { tone: 'failed', word: 'Regression' };
  if (reason?.code === 'no_agents') return { tone: 'unknown', word: 'No agents' };
  return {
    tone: 'attention',
    word: reason?.code === 'catch_up' ? 'Partly running' : 'Unconfirmed',
  };
}

/** How a fleet or an agent compares with Git. */
export function revisionWord(status: RevisionStatus): StatusWord {
  const { tone, word } = entryStatus(status);
  if (status.commitsBehind > 0)
    return { tone, word: `${plural(status.commitsBehind, 'commit')} behind` };
  return { tone, word: status.well ? 'Up to date' : word };
}

/** The lines below an agent in a list: what is wrong with it, and why it is behind. */
export function agentNotes({ cause = '', state, revisionStatus: status }: AgentSummary): string[] {
  const behind = status && !status.well ? status.text : '';
  const repeats = behind && (state === 'waiting' || behind.includes(cause));
  return [repeats ? '' : cause, behind].filter(Boolean).map(sentence);
}
