import { useSeconds } from '../shared/lib/clock';
import { usePreferences } from '../shared/lib/preferences';
import { clockText } from '../shared/lib/time';
import { Icon } from '../shared/ui/Icon';
import styles from './Banner.module.css';
import type { LiveState } from './live/connection';

/** A server that restarts is back before anybody has to know. */
const PATIENCE_MILLIS = 5_000;

/** Says once, on every page, that the server is away and that what is shown is old. */
export function AwayBanner({ state }: { state: LiveState }) {
  return state.phase === 'reconnecting' ? <Away since={state.since} /> : null;
}

function Away({ since }: { since: number }) {
  const { zone } = usePreferences();
  if (useSeconds() - since < PATIENCE_MILLIS) return null;
  return (
    <div className={styles.banner} role="status" data-server-away>
      <Icon name="offline" />
      <span>
        <strong>Can't reach the server.</strong> Connection lost at {clockText(since, zone)}.
        Showing older data.
      </span>
    </div>
  );
}
