import { useQuery } from '@tanstack/react-query';
import { rolloutQuery } from '../../shared/api/queries/rollouts';
import { Status } from '../../shared/ui/Status';
import styles from './dialogs.module.css';
import { EarlierWaves } from './EarlierWaves';
import { checkedWaves, flowStatus } from './flowCheck';

/** How the waves of a rollout have done so far, with the latest data flow check. */
export function CanaryResult({ id }: { id: string }) {
  const { data: rollout, isError } = useQuery(rolloutQuery(id));
  if (!rollout) return isError ? <p>Couldn't load the results of its waves.</p> : null;
  const flow = checkedWaves(rollout).at(-1)?.dataFlow;
  return (
    <div className={styles.summary}>
      {rollout.currentWave > 0 && <EarlierWaves rollout={rollout} />}
      {flow && <Status status={flowStatus(flow)} />}
    </div>
  );
}
