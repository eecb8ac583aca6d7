import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useCallback, useEffect, useState } from 'react';
import { SignIn } from '../features/session/SignIn';
import { meQuery, sessionKeys } from '../shared/api/queries/session';
import {
  markSignedIn,
  onSignInElsewhere,
  rememberCsrfToken,
  useSessionState,
} from '../shared/api/session';
import type { Me } from '../shared/api/types';
import { usePreferences } from '../shared/lib/preferences';
import { clockText } from '../shared/lib/time';
import { Button } from '../shared/ui/Button';
import { Dialog } from '../shared/ui/Dialog';
import { Icon } from '../shared/ui/Icon';
import styles from './Banner.module.css';

/**
 * The session ended while the page was open. The page stays below, with everything that was typed
 * into it, until the same person is back.
 */
export function SignInAgain() {
  const { since } = useSessionState();
  const { zone } = usePreferences();
  const client = useQueryClient();
  const before = useQuery(meQuery).data;
  const [open, setOpen] = useState(true);

  const goOn = useCallback(
    (me: Me) => {
      // What is on the page belongs to somebody else.
      if (before && before.id !== me.id) {
        window.location.reload();
        return;
      }
      rememberCsrfToken(me.csrfToken);
      client.setQueryData(sessionKeys.me, me);
      markSignedIn();
      void client.invalidateQueries();
    },
    [before, client],
  );
  useEffect(
    () =>
      onSignInElsewhere(() => {
        markSignedIn();
        void client.fetchQuery({ ...meQuery, staleTime: 0 }).then(goOn, () => undefined);
      }),
    [client, goOn],
  );

  return (
    <>
      <div className={styles.banner} role="alert">
        <Icon name="lock" />
        <span>
          <strong>You're signed out.</strong> Showing data as of {clockText(since, zone)}.
        </span>
        <Button onClick={() => setOpen(true)}>Sign in again</Button>
      </div>
      <Dialog title="Sign in again" open={open} onClose={() => setOpen(false)}>
        <p>Your session has expired. You won't lose anything on this page.</p>
        <SignIn back="/signed-in" newTab onSignedIn={goOn} />
      </Dialog>
    </>
  );
}
