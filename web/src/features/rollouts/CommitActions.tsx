import type { CommitDetail } from '../../shared/api/types';
import { useActions } from '../../shared/recovery/useActions';

/** For a commit that is bad, fine or urgent. Each plan says what applies in which fleet. */
export function CommitActions({ sha, detail }: { sha: string; detail: CommitDetail }) {
  const { button, dialog } = useActions();
  const { commit, stages = [], fleetStates = [] } = detail;
  const fleets = [...new Set([...fleetStates.map((each) => each.fleetName), ...commit.fleets])];
  const waiting = stages
    .filter(({ visible, state }) => visible && (state === 'waiting_promotion' || state === 'held'))
    .map((each) => each.fleetName);
  return (
    <>
      {button({ kind: 'undo', sha, fleets })}
      {button({ kind: 'accept', sha, fleets })}
      {button({
        kind: 'promote',
        sha,
        fleets: waiting.length > 0 ? waiting : fleets,
        fleet: waiting.length === 1 ? waiting[0] : undefined,
      })}
      {dialog}
    </>
  );
}
