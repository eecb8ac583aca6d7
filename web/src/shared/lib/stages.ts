import type { CommitStage } from '../api/types';
import { rolloutStatus } from './rollouts';
import type { StatusWord } from './status';

/** Where a commit is in one fleet. */
export function stageStatus(state: CommitStage['state']): StatusWord {
  switch (state) {
    case 'waiting_promotion':
      return { tone: 'waiting', word: 'Awaiting promotion' };
    case 'held':
      return { tone: 'attention', word: 'Held' };
    case 'no_rollout':
      return { tone: 'unknown', word: 'No rollout' };
    case 'soaking':
      return { tone: 'progressing', word: 'Soaking' };
    case 'unproven':
      return { tone: 'attention', word: 'Unproven' };
    case 'failing':
      return { tone: 'failed', word: 'Failing' };
    case 'regression':
      return { tone: 'failed', word: 'Regression' };
    case 'reverted':
      return { tone: 'offline', word: 'Undone' };
    default:
      return rolloutStatus(state);
  }
}
