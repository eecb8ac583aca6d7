import { useQuery } from '@tanstack/react-query';
import { useCan } from '../shared/api/permissions';
import { READ_ONLY_PERMISSION, statsQuery, useReadOnly } from '../shared/api/queries/system';
import { Button } from '../shared/ui/Button';
import { Icon } from '../shared/ui/Icon';
import { Time } from '../shared/ui/Time';
import styles from './Banner.module.css';

/** Says on every page that no agent is changed, since when and why; there the switch ends too. */
export function ReadOnlyBanner() {
  const state = useQuery(statsQuery).data?.server.readOnly;
  const permitted = useCan(READ_ONLY_PERMISSION);
  const allow = useReadOnly();
  if (!state?.enabled) return null;
  return (
    <div className={styles.banner} role="status">
      <Icon name="pause" />
      <span>
        <strong>All changes were stopped</strong> <Time at={state.since} /> by{' '}
        {state.byName ?? state.by}: {state.reason}
        {allow.isError && ' (the request failed, try again)'}
      </span>
      {permitted && !state.restoreHold && (
        <Button pending={allow.isPending} onClick={() => allow.mutate({ enabled: false })}>
          Allow changes again
        </Button>
      )}
    </div>
  );
}
