import { Link } from 'react-router';
import type { Rollout, RolloutWave } from '../../shared/api/types';
import { classNames } from '../../shared/lib/classNames';
import { plural } from '../../shared/lib/numbers';
import { targetSegments } from '../../shared/lib/rollouts';
import { Icon } from '../../shared/ui/Icon';
import { SplitBar } from '../../shared/ui/SplitBar';
import { Status } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import { waveWord } from './checks';
import { flowStatus } from './flowCheck';
import { WaveChecks } from './WaveChecks';
import styles from './WaveStepper.module.css';

/** The waves in their order, each with its gate, how far it is and how many failures it bears. */
export function WaveStepper({
  waves,
  rollout,
  current,
  selected,
}: {
  waves: readonly RolloutWave[];
  rollout: Rollout['status'];
  current: number;
  /** Index of the wave whose agents are listed. */
  selected: number | undefined;
}) {
  return (
    <ol className={styles.waves}>
      {waves.map((wave) => (
        <li
          key={wave.index}
          className={classNames(styles.wave, wave.index === selected && styles.selected)}
          aria-current={wave.index === current ? 'step' : undefined}
        >
          <div className={styles.head}>
            <h3>
              <Link to={`?wave=${wave.index}`} preventScrollReset>
                {wave.name}
              </Link>
            </h3>
            <Status status={waveWord(wave, rollout)} variant="quiet" />
          </div>
          <SplitBar
            label={`Wave ${wave.name}`}
            segments={targetSegments(wave.counts, (group) => `?wave=${wave.index}&is=${group}`)}
          />
          <p className={styles.facts}>
            <span>
              {wave.counts.succeeded} of {plural(wave.counts.total, 'agent')} succeeded
            </span>
            {wave.percent !== undefined && <span>up to {wave.percent} % of agents</span>}
            <Failures wave={wave} />
          </p>
          <Gate wave={wave} />
          {wave.dataFlow && wave.dataFlow.state !== 'pending' && !isStoppedByDataFlow(wave) && (
            <Status status={flowStatus(wave.dataFlow)} variant="quiet" />
          )}
          {wave.checks && <WaveChecks wave={wave.name} checks={wave.checks} />}
        </li>
      ))}
    </ol>
  );
}

/** The wave's status says so already. */
function isStoppedByDataFlow({ status, dataFlow }: RolloutWave): boolean {
  return status === 'failed' && dataFlow?.state === 'failed';
}

function Failures({ wave: { threshold, counts } }: { wave: RolloutWave }) {
  if (counts.total === 0) return null;
  const { failed, allowed } = threshold;
  const text =
    allowed === 0
      ? failed > 0
        ? `${plural(failed, 'failure')}, none allowed`
        : 'Max failures: 0'
      : `${failed} of ${plural(allowed, 'allowed failure')}`;
  const { unhealthyBefore } = counts;
  return (
    <span data-reached={failed > allowed || undefined}>
      {text}
      {unhealthyBefore && `; ${unhealthyBefore} already unhealthy, not counted`}
    </span>
  );
}

function Gate({ wave }: { wave: RolloutWave }) {
  if (!wave.requireApproval && !wave.approvedAt) return null;
  return (
    <p className={styles.gate}>
      <Icon name={wave.approvedAt ? 'check' : 'lock'} size={13} />
      {wave.approvedAt ? (
        <span>
          approved by {wave.approvedByName ?? wave.approvedBy} <Time at={wave.approvedAt} />
        </span>
      ) : (
        <span>
          {wave.counts.total === 0 ? 'approval moves to the next wave' : 'requires approval'}
        </span>
      )}
    </p>
  );
}
