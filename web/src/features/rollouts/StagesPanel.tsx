import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { fleetHistoryQuery } from '../../shared/api/queries/fleets';
import type { CommitStage } from '../../shared/api/types';
import { Reason } from '../../shared/history/Reason';
import { listText } from '../../shared/lib/numbers';
import { sentence } from '../../shared/lib/sentence';
import { stageStatus } from '../../shared/lib/stages';
import { Countdown } from '../../shared/ui/Countdown';
import { Panel } from '../../shared/ui/Panel';

import { Status } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import styles from './StagesPanel.module.css';

/** Fleets whose history is loaded, a request each. The others have their actions on their own pages. */
const MAX_REASONS = 12;

/** The states in which an operator may have to act. */
const OPEN: readonly CommitStage['state'][] = [
  'waiting_promotion',
  'held',
  'regression',
  'failed',
  'paused',
  'aborted',
  'rolled_back',
  'reverted',
];

/** Where a commit is on its way through the fleets that wait for each other. */
export function StagesPanel({ sha, stages }: { sha: string; stages: readonly CommitStage[] }) {
  const open = stages
    .filter(({ visible, state }) => visible && OPEN.includes(state))
    .slice(0, MAX_REASONS);
  const numbers = [...new Set(stages.map((each) => each.stage))];
  return (
    <Panel title="Stages" note="a fleet starts after a clean soak in the fleets before it">
      <ol className={styles.stages}>
        {numbers.map((number) => (
          <li key={number}>
            <h3>Stage {number}</h3>
            {stages
              .filter((each) => each.stage === number)
              .map((each) => (
                <Fleet key={each.fleetName} stage={each} sha={sha} open={open.includes(each)} />
              ))}
          </li>
        ))}
      </ol>
    </Panel>
  );
}

function Fleet({ stage, sha, open }: { stage: CommitStage; sha: string; open: boolean }) {
  const { fleetName, state, text, until, rolloutId, promotion, after } = stage;
  const history = useQuery({ ...fleetHistoryQuery(fleetName, sha), enabled: open });
  const reason = open ? history.data?.lookup?.reason : undefined;
  const waits = state === 'waiting_promotion' || state === 'held';
  return (
    <section className={styles.fleet} aria-label={fleetName}>
      <div className={styles.head}>
        <strong>
          {stage.visible ? (
            <Link to={`/fleets/${encodeURIComponent(fleetName)}`}>{fleetName}</Link>
          ) : (
            fleetName
          )}
        </strong>
        <Status status={stageStatus(state)} />
      </div>
      {reason ? <Reason reason={reason} /> : text && <p>{sentence(text)}</p>}
      {promotion?.skippedBy && (
        <p>
          {promotion.skippedBy} skipped the wait: “{promotion.skipReason}”
        </p>
      )}
      <div className={styles.head}>
        <p className={styles.facts}>
          {after.length > 0 && <span>After {listText(after)}</span>}
          {until && !reason?.until && (
            <span>
              {waits ? 'Promotion' : 'Soak'}: <Countdown until={until} />
            </span>
          )}
          {promotion?.state === 'promoted' && (
            <span>
              Promoted <Time at={promotion.promotedAt} />
            </span>
          )}
          {rolloutId && !reason?.rolloutId && (
            <Link to={`/rollouts/${rolloutId}`}>Open the rollout</Link>
          )}
        </p>
      </div>
    </section>
  );
}
