import type { CommitDetail } from '../../shared/api/types';
import { useActions } from '../../shared/recovery/useActions';

/**
 * Undo while a fleet has the commit or will get it, and Promote while it waits and nothing speaks against it.
 * Accept needs a failure, so the next step of that fleet has it.
 */
export function CommitActions({ sha, detail }: { sha: string; detail: CommitDetail }) {
  const { button, dialog } = useActions();
  const { commit, stages = [], fleetStates = [] } = detail;
  const fleets = [
    ...new Set([...fleetStates.map((each) => each.fleetName), ...commit.fleets]),
  ].filter(
    (fleet) =>
      !fleetStates.some((each) => each.fleetName === fleet && each.commitState === 'undone'),
  );
  const waiting = stages
    .filter(({ visible, state }) => visible && (state === 'waiting_promotion' || state === 'held'))
    .map((each) => each.fleetName)
    .filter((fleet) => fleets.includes(fleet));
  // The page does not show the question of an approval, and so not its undo either.
  const isOffered = fleetStates.some(
    ({ next: { answers } }) =>
      !answers.some(({ kind }) => kind === 'approve') &&
      answers.some((answer) => answer.kind === 'undo' && answer.commit?.sha === sha),
  );
  const isSuspect = fleetStates.some(
    ({ next: { problem, answers } }) =>
      problem?.commits.some((each) => each.sha === sha) &&
      (problem.severity === 'failed' ||
        answers.some(({ kind, recommended }) => recommended && kind === 'undo')),
  );
  return (
    <>
      {fleets.length > 0 && !isOffered && button({ kind: 'undo', sha, fleets })}
      {waiting.length > 0 &&
        !isSuspect &&
        button({
          kind: 'promote',
          sha,
          fleets: waiting,
          fleet: waiting.length === 1 ? waiting[0] : undefined,
        })}
      {dialog}
    </>
  );
}
