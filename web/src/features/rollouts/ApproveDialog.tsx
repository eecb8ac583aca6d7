import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { rolloutQuery } from '../../shared/api/queries/rollouts';
import type { Rollout } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import { rolloutTitle, waveLabel } from '../../shared/lib/rollouts';
import { CommitLink } from '../../shared/ui/CommitLink';
import { Dialog } from '../../shared/ui/Dialog';
import { DialogForm, ReasonField } from '../../shared/ui/FormDialog';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { ApprovalSummary, ApprovalWarnings } from './ApprovalSummary';
import { released } from './approvals';
import { Changes } from './Changes';
import styles from './dialogs.module.css';
import { useRolloutAction } from './rolloutActions';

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
    <Dialog
      title={`Approve wave ${wave ? waveLabel(wave) : ''}`}
      open={open}
      onClose={onClose}
      wide="columns"
    >
      <QueryState query={rollout} what="this rollout" skeleton={<Skeleton lines={6} />}>
        {(data) => <Form rollout={data} onClose={onClose} />}
      </QueryState>
    </Dialog>
  );
}

function Form({ rollout, onClose }: { rollout: Rollout; onClose: () => void }) {
  const [reason, setReason] = useState('');
  const run = useRolloutAction(rollout, 'approve', onClose);
  return (
    <DialogForm
      onClose={onClose}
      submit={`Approve for ${plural(released(rollout), 'agent')}`}
      onSubmit={() => run.mutate(reason)}
      run={run}
    >
      <p className={styles.subject}>
        <strong>{rolloutTitle(rollout)}</strong>
        {rollout.causedBy && (
          <>
            {' '}
            <CommitLink sha={rollout.causedBy.sha} />
            {rollout.causedBy.author && ` by ${rollout.causedBy.author}`}
          </>
        )}
        {rollout.requestReason && ` “${rollout.requestReason}”`}
      </p>
      <ApprovalWarnings rollouts={[rollout]} />
      <div className={styles.review}>
        <div className={styles.summary}>
          <Changes rollouts={[rollout]} />
        </div>
        <ApprovalSummary rollout={rollout} />
      </div>
      <ReasonField value={reason} note="shown in the timeline" onChange={setReason} />
    </DialogForm>
  );
}
