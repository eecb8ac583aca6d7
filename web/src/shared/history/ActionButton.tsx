import { useState } from 'react';
import { post } from '../api/client';
import { useRefusal } from '../api/permissions';
import type { HistoryAction } from '../api/types';
import { sentence } from '../lib/sentence';
import { Button } from '../ui/Button';
import { Dialog } from '../ui/Dialog';
import { FormDialog, ReasonField } from '../ui/FormDialog';
import { RevertButton } from '../ui/RevertDialog';
import { AcceptButton } from './AcceptButton';
import { PromoteButton } from './PromoteButton';
import { ActionText } from './ReasonDetails';
import { useFleetAction } from './useFleetAction';

type Props = { action: HistoryAction; first: boolean };

/**
 * The button for an action that the server offers. Only an undo is ever the primary one. The other
 * kinds have their buttons on the rollout's page or in the pin's banner.
 */
export function ActionButton({ action, first }: Props) {
  const { kind, fleet, revision, rolloutId } = action;
  switch (kind) {
    case 'revert':
      return (
        fleet && (
          <RevertButton fleet={fleet} to={revision} primary={first} label={`Revert ${fleet}…`} />
        )
      );
    case 'rollback':
      return rolloutId && <RollBack id={rolloutId} action={action} first={first} />;
    case 'git_revert':
      return <UndoInGit action={action} first={first} />;
    case 'commit':
      // With a revision, it is an undo for which the server has no safe command.
      return revision && <UndoInGit action={action} first={first} />;
    case 'accept':
      return fleet && <AcceptButton fleet={fleet} />;
    case 'promote':
    case 'hotfix':
      return (
        fleet &&
        revision && <PromoteButton fleet={fleet} revision={revision} hotfix={kind === 'hotfix'} />
      );
    default:
      return null;
  }
}

function UndoInGit({ action, first }: Props) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button variant={first ? 'primary' : 'normal'} onClick={() => setOpen(true)}>
        Undo in Git…
      </Button>
      <Dialog title="Undo in Git" open={open} onClose={() => setOpen(false)}>
        <ActionText action={action} />
      </Dialog>
    </>
  );
}

function RollBack({ id, action, first }: Props & { id: string }) {
  const [open, setOpen] = useState(false);
  const [reason, setReason] = useState('');
  const refused = useRefusal('rollouts:operate', { allowed: true, fleet: action.fleets[0] });
  const close = () => setOpen(false);
  const run = useFleetAction(async () => {
    await post('/rollouts/{id}/actions/rollback', { reason }, { path: { id } });
    return { message: 'rolling back' };
  }, close);
  return (
    <>
      <Button
        variant={first ? 'primary' : 'normal'}
        refused={refused}
        onClick={() => setOpen(true)}
      >
        Roll back…
      </Button>
      <FormDialog
        title={`Roll back ${action.fleets.join(', ')}`}
        open={open}
        onClose={close}
        submit="Roll back"
        onSubmit={() => run.mutate()}
        run={run}
      >
        <p>{sentence(action.text)}</p>
        <ReasonField value={reason} onChange={setReason} />
      </FormDialog>
    </>
  );
}
