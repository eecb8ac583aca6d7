import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { statsQuery } from '../../shared/api/queries/system';
import type {
  CommitDetail,
  CommitFleetState,
  CommitStage,
  NextAnswer,
  NextStep,
  RolloutSummary,
} from '../../shared/api/types';
import { Commits } from '../../shared/history/Commits';
import { COMMIT_STATES } from '../../shared/lib/history';
import { listText } from '../../shared/lib/numbers';
import { sentence } from '../../shared/lib/sentence';
import { stageStatus } from '../../shared/lib/stages';
import type { StatusWord } from '../../shared/lib/status';
import { withoutRepeats } from '../../shared/recovery/action';
import { NextStepView, ProblemCause } from '../../shared/recovery/NextStepView';
import { Countdown } from '../../shared/ui/Countdown';
import { Panel } from '../../shared/ui/Panel';
import { Status } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import { CanaryResult } from './CanaryResult';
import styles from './CommitFleets.module.css';

/** Rollouts whose waves are loaded, a request each. */
const MAX_RESULTS = 10;

type Row = {
  name: string;
  /** Absent for a fleet that the user cannot see, and for a commit that is older than its history. */
  state: CommitFleetState | undefined;
  stage: CommitStage | undefined;
  rollouts: RolloutSummary[];
};

/** The state of a commit in each fleet, by stage. Fleets with the same question show it once. */
export function CommitFleets({ sha, detail }: { sha: string; detail: CommitDetail }) {
  const { stages = [], fleetStates = [], rollouts } = detail;
  const names = new Set([...stages, ...fleetStates].map((each) => each.fleetName));
  const counts = useQuery(statsQuery).data?.fleets;
  const all = [...names].map((name): Row => {
    const ofFleet = ({ fleetName }: { fleetName: string }) => fleetName === name;
    return {
      name,
      state: fleetStates.find(ofFleet),
      stage: stages.find(ofFleet),
      rollouts: rollouts.filter(ofFleet),
    };
  });
  if (all.length === 0) return null;
  const empty = all.filter(
    ({ name, state, stage, rollouts }) =>
      !stage &&
      rollouts.length === 0 &&
      state?.next.kind === 'wait' &&
      counts?.some(({ fleet, total }) => fleet === name && total === 0),
  );
  const rows = all.filter((row) => !empty.includes(row));
  // The page's header has the approval, for all fleets at once.
  const approves = ({ rolloutId, kind }: NextAnswer) =>
    kind === 'approve' && rollouts.some(({ id }) => id === rolloutId);
  const shown = withoutRepeats(
    rows.map(({ state }) => (state?.next.answers.some(approves) ? undefined : state?.next)),
  );
  const live = rollouts.filter(({ finishedAt }) => !finishedAt).slice(0, MAX_RESULTS);
  const stageOf = ({ stage }: Row) => stage?.stage ?? 1;
  const numbers = [...new Set(rows.map(stageOf))];
  return (
    <Panel
      title="Fleets"
      note={
        numbers.length > 1 &&
        'a stage starts after a soak: a period without failures in the stage before it'
      }
    >
      <ol className={styles.stages}>
        {numbers.map((number) => (
          <li key={number}>
            {numbers.length > 1 && <h3>Stage {number}</h3>}
            {rows.map(
              (row, index) =>
                stageOf(row) === number && (
                  <Fleet key={row.name} row={row} sha={sha} next={shown[index]} live={live} />
                ),
            )}
          </li>
        ))}
      </ol>
      {empty.length > 0 && (
        <p className={styles.empty}>No agents: {listText(empty.map(({ name }) => name))}</p>
      )}
    </Panel>
  );
}

/** A commit that is in effect is green only if it had a rollout, and nothing is wrong with it. */
function statusOf({ state, stage, rollouts }: Row): StatusWord | undefined {
  if (!state) return stage && stageStatus(stage.state);
  const status = COMMIT_STATES[state.commitState];
  if (state.commitState !== 'in_effect') return status;
  if (stage?.state === 'failing' || rollouts.some(({ regression }) => regression))
    return { ...status, tone: 'failed' };
  if (state.next.kind !== 'wait') return { ...status, tone: 'attention' };
  return rollouts.length > 0 ? status : { ...status, tone: 'unknown' };
}

function Fleet({
  row,
  sha,
  next,
  live,
}: {
  row: Row;
  sha: string;
  next: NextStep | undefined;
  live: RolloutSummary[];
}) {
  const { name, state, stage, rollouts } = row;
  const { until, promotion, after = [], visible = true } = stage ?? {};
  const text = state?.text ?? stage?.text;
  const status = statusOf(row);
  const waits = stage?.state === 'waiting_promotion' || stage?.state === 'held';
  const ids = new Set([...rollouts.map(({ id }) => id), stage?.rolloutId ?? []].flat());
  return (
    <section className={styles.fleet} aria-label={name}>
      <div className={styles.head}>
        <strong>
          {visible ? <Link to={`/fleets/${encodeURIComponent(name)}`}>{name}</Link> : name}
        </strong>
        {status && <Status status={status} />}
      </div>
      {/* One sync can bring different commits to different fleets. */}
      {state && state.commit.sha !== sha && <Commits commits={[state.commit]} />}
      {text && <p>{sentence(text)}</p>}
      {rollouts.map((each) => live.includes(each) && <CanaryResult key={each.id} id={each.id} />)}
      {next?.problem && <ProblemCause problem={next.problem} />}
      <NextStepView next={next} about={sha} />
      {promotion?.skippedBy && (
        <p title={promotion.skippedBy}>An operator skipped the wait: “{promotion.skipReason}”</p>
      )}
      <p className={styles.facts}>
        {after.length > 0 && <span>After {listText(after)}</span>}
        {until && (
          <span>
            {waits ? 'Promotion' : 'Soak'}: <Countdown until={until} />
          </span>
        )}
        {promotion?.state === 'promoted' && (
          <span>
            Promoted <Time at={promotion.promotedAt} />
          </span>
        )}
        {[...ids].map((id, index) => (
          <Link key={id} to={`/rollouts/${id}`}>
            Rollout {ids.size > 1 && index + 1}
          </Link>
        ))}
      </p>
    </section>
  );
}
