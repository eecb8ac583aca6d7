import { useEffect, useState } from 'react';
import { usePreferences } from '../shared/lib/preferences';
import { clockText, durationText } from '../shared/lib/time';
import styles from './FreshnessPill.module.css';
import type { LiveState } from './live/connection';

/** After this long "reconnecting" is no longer the news, but that the screen is old. */
const STALE_MILLIS = 30_000;

/** How fresh the screen is: live, reconnecting, or stale since a time. */
export function FreshnessPill({ state }: { state: LiveState }) {
  const { zone } = usePreferences();
  const [now, setNow] = useState(Date.now());
  useEffect(() => {
    if (state.phase !== 'reconnecting') return;
    const timer = setInterval(() => setNow(Date.now()), 1_000);
    return () => clearInterval(timer);
  }, [state.phase]);

  const age = Math.max(0, now - state.since);
  const [tone, text, hint] = ((): [string, string, string] => {
    switch (state.phase) {
      case 'live':
        return ['ok', 'Live', 'This page updates automatically'];
      case 'connecting':
        return ['progressing', 'Connecting', 'Connecting to the server'];
      case 'paused':
        return ['unknown', 'Paused', 'Updates pause while the tab is hidden'];
      case 'signedOut':
        return ['failed', 'Signed out', 'This page is no longer updating'];
      case 'reconnecting':
        return age < STALE_MILLIS
          ? [
              'progressing',
              `Reconnecting ${durationText(age)}`,
              'The connection to the server was lost',
            ]
          : [
              'attention',
              `Stale since ${clockText(state.since, zone)}`,
              'The server is unreachable',
            ];
    }
  })();
  return (
    <span className={styles.pill} data-tone={tone} title={hint}>
      <span className={styles.dot} />
      <span className={styles.text}>{text}</span>
    </span>
  );
}
