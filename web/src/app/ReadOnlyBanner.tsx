import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useCan } from '../shared/api/permissions';
import { READ_ONLY_PERMISSION, statsQuery, useReadOnly } from '../shared/api/queries/system';
import { mayFollowRestore } from '../shared/lib/restore';
import { Button } from '../shared/ui/Button';
import { FormDialog } from '../shared/ui/FormDialog';
import { Icon } from '../shared/ui/Icon';
import { RunbookLink } from '../shared/ui/RunbookLink';
import { Time } from '../shared/ui/Time';
import styles from './Banner.module.css';

/** Says on every page that no agent is changed, since when and why; there the switch ends too. */
export function ReadOnlyBanner() {
  const state = useQuery(statsQuery).data?.server.readOnly;
  const permitted = useCan(READ_ONLY_PERMISSION);
  const [asking, setAsking] = useState(false);
  const allow = useReadOnly(() => setAsking(false));
  if (!state?.enabled) return null;
  if (state.restoreHold) return <RestoreHoldBanner />;
  const submit = () => allow.mutate({ enabled: false });
  const needsQuestion = mayFollowRestore(state);
  return (
    <>
      <div className={styles.banner} role="status">
        <Icon name="pause" />
        <span className={styles.text}>
          <strong>All changes were stopped</strong> <Time at={state.since} /> by{' '}
          {state.byName ?? state.by}: {state.reason}
          {allow.isError && ' (the request failed, try again)'}
        </span>
        {needsQuestion && <RunbookLink name="restore" />}
        {permitted && (
          <Button
            pending={allow.isPending}
            onClick={needsQuestion ? () => setAsking(true) : submit}
          >
            Allow changes again{needsQuestion && '…'}
          </Button>
        )}
      </div>
      {asking && (
        <FormDialog
          title="Allow changes again?"
          onClose={() => setAsking(false)}
          submit="Allow changes"
          onSubmit={submit}
          run={allow}
        >
          <p>
            After a restore, hosts can return to the backup's collector version, and undone commits
            can roll out again.
          </p>
          <p>
            First admit the hosts on the Tokens page. Then run{' '}
            <code>myriarchd drop-old-offers</code> on the server, and act on its warnings.
          </p>
        </FormDialog>
      )}
    </>
  );
}

function RestoreHoldBanner() {
  return (
    <div className={styles.banner} role="status">
      <Icon name="pause" />
      <span className={styles.text}>
        <strong>The database was restored and needs a review.</strong> Collectors keep running, but
        hosts get no change and no secret, and these pages show the backup's data. Run{' '}
        <code>myriarchd review-restore</code> on the server. After a move or switchover that lost no
        data, add <code>--planned-move</code>.
      </span>
      <RunbookLink name="restore" />
    </div>
  );
}
