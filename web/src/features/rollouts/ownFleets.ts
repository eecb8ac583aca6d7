import type { CommitDetail } from '../../shared/api/types';

/** A sync can bring commits of several teams. This leaves out the fleets that only the others change. */
export function withOwnFleets(detail: CommitDetail, sha: string): CommitDetail {
  const { commit, rollouts, stages, fleetStates = [] } = detail;
  const touched = commit.commits?.find((each) => each.sha === sha)?.fleets;
  if (!touched) return detail;
  const states = fleetStates.filter((each) => each.commit.sha === sha);
  const fleets = [...new Set([...touched, ...states.map((each) => each.fleetName)])];
  const isOwn = ({ fleetName }: { fleetName: string }) => fleets.includes(fleetName);
  return {
    ...detail,
    commit: { ...commit, fleets },
    rollouts: rollouts.filter(isOwn),
    fleetStates: fleetStates.filter(isOwn),
    ...(stages && { stages: stages.filter((each) => !each.visible || isOwn(each)) }),
  };
}
