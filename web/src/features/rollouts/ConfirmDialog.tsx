import { useState } from 'react';
import type { Rollout } from '../../shared/api/types';
import { Holds } from '../../shared/history/Holds';
import { plural } from '../../shared/lib/numbers';
import { finalCount } from '../../shared/lib/rollouts';
import { FormDialog, ReasonField } from '../../shared/ui/FormDialog';
import { DataFlowOfLastWave } from './DataFlow';
import { type DirectAction, LABELS, useRolloutAction } from './rolloutActions';

type Asked = Exclude<DirectAction, 'approve' | 'pause'>;

/** What the action does to how many agents. */
export function consequenceOf(
  action: Asked,
  { counts, kind, status }: Pick<Rollout, 'counts' | 'kind' | 'status'>,
): string {
  const changed = counts.succeeded + counts.inProgress + counts.failed;
  const open = counts.total - finalCount(counts);
  switch (action) {
    case 'resume':
      return counts.failed > 0
        ? `${plural(open, 'agent')} still to go. The ${plural(counts.failed, 'failure')} so far will no longer count toward the threshold.`
        : `${plural(open, 'agent')} still to go.`;
    case 'retry-failed':
      return status === 'aborted'
        ? `The rollout will continue with ${plural(counts.failed + counts.skipped + counts.cancelled, 'agent')} that didn't get the version.`
        : `${plural(counts.failed + counts.skipped, 'failed or skipped agent')} will be retried.`;
    case 'accept-volume-drop':
      return `Accept this only if the change is meant to reduce the data. ${plural(open, 'agent')} still to go; later waves won't pause for a lower volume, but errors still stop them.`;
    case 'override-freeze':
      return `${plural(open, 'agent')} may be changed despite the freeze. Your reason is recorded on the rollout.`;
    case 'override-backlog':
      return `${plural(open, 'agent')} may be restarted with data still queued, in this wave and all later ones. That data is lost. They also no longer wait for an edited exporter to deliver: if the edit is wrong, they drop what it cannot send. Your reason is recorded on the rollout.`;
    case 'abort':
      return `${plural(open, 'agent')} won't get the change; ${plural(changed, 'agent')} will keep it. ${kind === 'version' ? 'You can pick it up again with “Retry failed”.' : "This can't be undone. The change is held: a later rollout that still has it starts paused."}`;
  }
}

export function ConfirmDialog({
  rollout,
  action,
  onClose,
}: {
  rollout: Rollout;
  action: Asked;
  onClose: () => void;
}) {
  const [reason, setReason] = useState('');
  const run = useRolloutAction(rollout, action, onClose);
  return (
    <FormDialog
      title={`${LABELS[action]}: ${rollout.fleetName}`}
      onClose={onClose}
      submit={LABELS[action]}
      onSubmit={() => run.mutate(reason)}
      run={run}
    >
      <p>{consequenceOf(action, rollout)}</p>
      {(action === 'resume' || action === 'retry-failed') && rollout.holds && (
        <>
          <p>This releases the held change, so that it reaches them too.</p>
          <Holds holds={rollout.holds} />
        </>
      )}
      {action === 'accept-volume-drop' && <DataFlowOfLastWave rollout={rollout} />}
      <ReasonField
        value={reason}
        required={rollout.actions.some((each) => each.action === action && each.needsReason)}
        note="shown in the timeline"
        onChange={setReason}
      />
    </FormDialog>
  );
}
