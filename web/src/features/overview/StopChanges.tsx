import { useState } from 'react';
import { useCan } from '../../shared/api/permissions';
import { READ_ONLY_PERMISSION, useReadOnly } from '../../shared/api/queries/system';
import { Button } from '../../shared/ui/Button';
import { FormDialog, ReasonField } from '../../shared/ui/FormDialog';

/** The way for administrators to stop every change of agents in one step. */
export function StopChanges() {
  const [open, setOpen] = useState(false);
  const [reason, setReason] = useState('');
  const close = () => setOpen(false);
  const stop = useReadOnly(close);
  if (!useCan(READ_ONLY_PERMISSION)) return null;
  return (
    <>
      <Button icon="pause" onClick={() => setOpen(true)}>
        Stop all changes…
      </Button>
      <FormDialog
        title="Stop all changes"
        open={open}
        onClose={close}
        submit="Stop all changes"
        onSubmit={() => stop.mutate({ enabled: true, reason })}
        run={stop}
      >
        <p>
          Blocks all configuration changes, updates, restarts and rollouts until an administrator
          allows changes again. Agents stay connected.
        </p>
        <ReasonField required note="visible to everyone" value={reason} onChange={setReason} />
      </FormDialog>
    </>
  );
}
