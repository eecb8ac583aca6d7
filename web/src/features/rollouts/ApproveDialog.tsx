import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { rolloutQuery, rolloutTargetsQuery } from '../../shared/api/queries/rollouts';
import type { Rollout } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import { Dialog } from '../../shared/ui/Dialog';
import { DialogForm, ReasonField } from '../../shared/ui/FormDialog';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { useRolloutAction } from './actions';
import { followers } from './approvals';
import { Changes } from './Changes';
import styles from './dialogs.module.css';

/** Hosts that are named. */
const NAMED = 5;

/** Lets the next wave begin: shows for how many hosts, and what changes on them. */
export function ApproveDialog({
  id,
  open,
  onClose,
}: {
  id: string;
  open: boolean;
  onClose: () => void;
}) {
  const rollout = useQuery({ ...rolloutQuery(id), enabled: open });
  const wave = rollout.data?.waves[rollout.data.currentWave];
  return (
    <Dialog title={`Approve wave ${wave?.name ?? ''}`} open={open} onClose={onClose} wide>
      <QueryState query={rollout} what="this rollout" skeleton={<Skeleton lines={6} />}>
        {(data) => <Form rollout={data} onClose={onClose} />}
      </QueryState>
    </Dialog>
  );
}

function Form({ rollout, onClose }: { rollout: Rollout; onClose: () => void }) {
  const [reason, setReason] = useState('');
  const run = useRolloutAction(rollout, 'approve', onClose);
  const count = rollout.waves[rollout.currentWave]?.counts.total ?? 0;
  const later = followers(rollout.waves, rollout.currentWave);
  return (
    <DialogForm
      onClose={onClose}
      submit={`Approve for ${plural(count, 'agent')}`}
      onSubmit={() => run.mutate(reason)}
      run={run}
    >
      <div>
        <p>
          <strong>{plural(count, 'agent')}</strong> in {rollout.fleetName} will get the change.
        </p>
        <Hosts rollout={rollout} />
      </div>
      {later > 0 && (
        <p>
          If this wave succeeds, <strong>{plural(later, 'more agent')}</strong> will follow without
          another approval.
        </p>
      )}
      <Changes id={rollout.id} kind={rollout.kind} />
      <ReasonField value={reason} note="shown in the timeline" onChange={setReason} />
    </DialogForm>
  );
}

function Hosts({ rollout }: { rollout: Rollout }) {
  const query = { wave: rollout.currentWave, limit: NAMED };
  const targets = useQuery(rolloutTargetsQuery(rollout.id, query)).data;
  if (!targets) return null;
  const names = targets.items.map((target) => target.hostname ?? target.agentId);
  const rest = targets.total - names.length;
  return (
    <p className={styles.hosts}>
      {names.join(', ')}
      {rest > 0 && ` and ${rest} more`}
    </p>
  );
}
