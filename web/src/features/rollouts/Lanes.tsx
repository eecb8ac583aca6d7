import type { Rollout } from '../../shared/api/types';
import { useNow } from '../../shared/lib/clock';
import styles from './Lanes.module.css';
import { lanesOf } from './waveLanes';

/** Where the time went: a line for each wave. The events below say the same in words. */
export function Lanes({ rollout }: { rollout: Rollout }) {
  const now = useNow();
  return (
    <ul className={styles.lanes}>
      {lanesOf(rollout, now).map(({ name, stretches }) => {
        const text = stretches.map((stretch) => stretch.text).join(', ') || 'not started';
        return (
          <li key={name}>
            <span className={styles.name}>{name}</span>
            <span className={styles.text}>{text}</span>
            <div className={styles.lane} aria-hidden="true">
              {stretches.map(({ kind, from, to }) => (
                <span
                  key={kind}
                  data-kind={kind}
                  style={{ left: `${from * 100}%`, width: `${(to - from) * 100}%` }}
                />
              ))}
            </div>
          </li>
        );
      })}
    </ul>
  );
}
