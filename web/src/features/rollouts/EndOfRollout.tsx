import type { Rollout } from '../../shared/api/types';
import { useNow } from '../../shared/lib/clock';
import { sentence } from '../../shared/lib/sentence';
import { Time } from '../../shared/ui/Time';
import styles from './EndOfRollout.module.css';

/** A time that is this near reads "just now", as if it had passed. */
const SOON_MILLIS = 5_000;

/** When it is over if no agent fails, and what that depends on. */
export function EndOfRollout({ estimate }: { estimate: Rollout['estimate'] }) {
  const now = useNow();
  if (!estimate) return null;
  const { earliestEnd, latestEnd, because } = estimate;
  return (
    <p className={styles.end}>
      {earliestEnd && (
        <strong>
          {Date.parse(earliestEnd) - now >= SOON_MILLIS ? (
            <>
              Finishes <Time at={earliestEnd} /> at the earliest
            </>
          ) : (
            'Could finish any moment'
          )}
          {latestEnd && (
            <>
              , <Time at={latestEnd} /> at the latest
            </>
          )}
          .{' '}
        </strong>
      )}
      {sentence(because)}
    </p>
  );
}
