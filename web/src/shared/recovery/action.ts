import type { CommitVerb } from '../api/queries/plans';
import type { NextAnswer, NextStep, RevisionTitle } from '../api/types';

export type CommitAction = {
  kind: CommitVerb;
  sha: string;
  /** The preselected fleet. */
  fleet?: string | undefined;
  /** The fleets that the operator can select. */
  fleets: readonly string[];
};

/** An action whose dialog shows its plan. */
export type Action =
  | CommitAction
  | { kind: 'rollback'; rolloutId: string; fleet?: string | undefined }
  | { kind: 'revert'; fleet: string; revision?: string | undefined }
  | { kind: 'skip_soak'; fleet: string; waiting: readonly RevisionTitle[] }
  | { kind: 'unpin' | 'accept_failures'; fleet: string };

export const ACTION_LABELS: Record<Action['kind'], string> = {
  undo: 'Undo',
  accept: 'Accept',
  promote: 'Promote',
  rollback: 'Roll back',
  revert: 'Undo to a revision',
  skip_soak: 'Promote waiting commits',
  unpin: 'Unpin',
  accept_failures: 'Accept failures',
};

/** Undefined for an answer without a plan, and for a kind that a newer server adds. */
export function actionOf({
  kind,
  fleet,
  commit,
  revision,
  rolloutId,
}: NextAnswer): Action | undefined {
  switch (kind) {
    case 'undo':
    case 'accept':
    case 'promote':
      return commit && { kind, sha: commit.sha, fleet, fleets: fleet ? [fleet] : [] };
    case 'rollback':
      return rolloutId ? { kind, rolloutId, fleet } : undefined;
    case 'revert':
      return fleet ? { kind, fleet, revision } : undefined;
    case 'unpin':
    case 'accept_failures':
      return fleet ? { kind, fleet } : undefined;
    default:
      return undefined;
  }
}

/**
 * The steps of one page, with each question once. A held production has the question of staging,
 * and keeps only the answers that it adds.
 */
export function withoutRepeats(steps: readonly (NextStep | undefined)[]): (NextStep | undefined)[] {
  const keyOf = ({ command, text, commit }: NextAnswer) => command ?? `${text} ${commit?.sha}`;
  const keys = steps.map((step) => new Set(step?.answers.map(keyOf)));
  return steps.map((step, index) => {
    if (!step || step.kind === 'wait') return step;
    for (const earlier of keys.slice(0, index)) {
      const answers = step.answers.filter((answer) => !earlier.has(keyOf(answer)));
      if (answers.length === 0) return undefined;
      if (earlier.size > 1 && step.answers.length - answers.length === earlier.size)
        return { kind: step.kind, text: '', answers };
    }
    return step;
  });
}
