import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { refusalOf } from '../api/permissions';
import { meQuery } from '../api/queries/session';
import { Button } from '../ui/Button';
import { AcceptFailuresDialog } from './AcceptFailuresDialog';
import { ACTION_LABELS, type Action } from './action';
import { CommitDialog } from './CommitDialog';
import { RollbackDialog } from './RollbackDialog';
import { SkipSoakDialog } from './SkipSoakDialog';
import { UndoToRevisionDialog } from './UndoToRevisionDialog';
import { UnpinDialog } from './UnpinDialog';

/**
 * Buttons for actions, and the dialog that they open. Render `dialog` outside any menu. It keeps
 * the action that it was opened for, even if a live update replaces the button.
 */
export function useActions() {
  const me = useQuery(meQuery).data;
  const [chosen, setChosen] = useState<Action>();
  return {
    button: (action: Action, isPrimary = false) => (
      <Button
        key={action.kind}
        variant={isPrimary ? 'primary' : 'normal'}
        refused={refusalOf(me, 'rollouts:operate', {
          allowed: true,
          fleet: action.fleet,
        })}
        onClick={() => setChosen(action)}
      >
        {ACTION_LABELS[action.kind]}…
      </Button>
    ),
    dialog: chosen && dialogOf(chosen, () => setChosen(undefined)),
  };
}

function dialogOf(action: Action, onClose: () => void) {
  switch (action.kind) {
    case 'undo':
    case 'accept':
    case 'promote':
      return <CommitDialog action={action} onClose={onClose} />;
    case 'rollback':
      return <RollbackDialog id={action.rolloutId} onClose={onClose} />;
    case 'revert':
      return (
        <UndoToRevisionDialog name={action.fleet} initial={action.revision} onClose={onClose} />
      );
    case 'skip_soak':
      return <SkipSoakDialog name={action.fleet} waiting={action.waiting} onClose={onClose} />;
    case 'unpin':
      return <UnpinDialog name={action.fleet} onClose={onClose} />;
    case 'accept_failures':
      return <AcceptFailuresDialog name={action.fleet} onClose={onClose} />;
  }
}
