import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useId, useState } from 'react';
import { useNavigate } from 'react-router';
import { post } from '../api/client';
import { useCan, useRefusal } from '../api/permissions';
import { fleetKeys, revertPlanQuery } from '../api/queries/fleets';
import type { RevertPlan } from '../api/types';
import { PlanChanges } from '../history/PlanChanges';
import { announceNow } from '../lib/announce';
import { commitTitle, shortRevision } from '../lib/gitops';
import { listText, plural } from '../lib/numbers';
import { sentence } from '../lib/sentence';
import { Button } from './Button';
import { Dialog } from './Dialog';
import { DialogForm, ReasonField } from './FormDialog';
import labelled from './labelled.module.css';
import { QueryState, Skeleton } from './QueryState';
import styles from './Revert.module.css';

/** Opens the revert of a fleet; `to` preselects a revision. */
export function RevertButton({
  fleet,
  to,
  primary = false,
  label = 'Revert…',
}: {
  fleet: string;
  to?: string | undefined;
  primary?: boolean;
  label?: string;
}) {
  const [open, setOpen] = useState(false);
  const refused = useRefusal('rollouts:operate', { allowed: true, fleet });
  return (
    <>
      <Button
        variant={primary ? 'primary' : 'normal'}
        refused={refused}
        onClick={() => setOpen(true)}
      >
        {label}
      </Button>
      {open && <RevertDialog fleet={fleet} initial={to} onClose={() => setOpen(false)} />}
    </>
  );
}

function RevertDialog({
  fleet,
  initial,
  onClose,
}: {
  fleet: string;
  initial: string | undefined;
  onClose: () => void;
}) {
  const [to, setTo] = useState(initial);
  const [reason, setReason] = useState('');
  const [expedite, setExpedite] = useState(false);
  const query = useQuery({ ...revertPlanQuery(fleet, to), placeholderData: keepPreviousData });
  const revert = useRevert(fleet, onClose);
  return (
    <Dialog title={`Revert ${fleet}`} open wide onClose={onClose}>
      <QueryState query={query} what="the diff" skeleton={<Skeleton lines={8} />}>
        {(plan) => (
          <DialogForm
            onClose={onClose}
            submit={plan.changed > 0 ? `Revert ${plural(plan.changed, 'agent')}` : 'Pin the fleet'}
            onSubmit={() => plan.to && revert.mutate({ to: plan.to, reason, expedite })}
            run={revert}
            incomplete={plan.refusal !== undefined || query.isPlaceholderData}
          >
            {plan.to && <RevisionField plan={plan} value={to ?? plan.to} onChange={setTo} />}
            {plan.refusal ? (
              <p className={styles.warning}>{sentence(plan.refusal)}</p>
            ) : (
              <>
                <Outcome fleet={fleet} plan={plan} />
                <ExpediteField plan={plan} checked={expedite} onChange={setExpedite} />
                <ReasonField required value={reason} onChange={setReason} />
              </>
            )}
          </DialogForm>
        )}
      </QueryState>
    </Dialog>
  );
}

function RevisionField({
  plan,
  value,
  onChange,
}: {
  plan: RevertPlan;
  value: string;
  onChange: (revision: string) => void;
}) {
  const id = useId();
  const isListed = plan.revisions.some(({ commit }) => commit.sha === value);
  return (
    <div className={labelled.field}>
      <label htmlFor={id}>Revision</label>
      <select id={id} value={value} onChange={(event) => onChange(event.target.value)}>
        {!isListed && <option value={value}>{shortRevision(value)}</option>}
        {plan.revisions.map(({ commit, label, replacedBy }) => (
          <option key={commit.sha} value={commit.sha}>
            {label ?? shortRevision(commit.sha)}, before{' '}
            {replacedBy.message ? `“${commitTitle(replacedBy)}”` : shortRevision(replacedBy.sha)}
          </option>
        ))}
      </select>
    </div>
  );
}

function Outcome({ fleet, plan }: { fleet: string; plan: RevertPlan }) {
  return (
    <div className={styles.outcome}>
      <PlanChanges fleet={fleet} plan={plan} />
      <p className={styles.note}>
        {plan.changed > 0
          ? `The revert rolls out in the waves of the ${plan.policyName} policy.`
          : 'No agent has to change.'}{' '}
        The fleet stays pinned, also for new agents, until a commit removes the change or an
        operator unpins it.
      </p>
    </div>
  );
}

/** Absent when the policy has nothing to skip. */
function ExpediteField({
  plan,
  checked,
  onChange,
}: {
  plan: RevertPlan;
  checked: boolean;
  onChange: (checked: boolean) => void;
}) {
  const permitted = useCan('rollouts:expedite');
  const skipped = [
    ...(plan.hasApprovals ? ['approvals'] : []),
    ...(plan.hasWindows ? ['maintenance windows'] : []),
  ];
  if (skipped.length === 0) return null;
  return (
    <label className={styles.expedite}>
      <input
        type="checkbox"
        checked={checked}
        disabled={!permitted}
        onChange={(event) => onChange(event.target.checked)}
      />
      <span>
        Expedite: skip {listText(skipped)}
        <span className={styles.note}>
          {permitted
            ? 'Waves and their checks still apply. The audit log records it.'
            : "Your role doesn't include rollouts:expedite."}
        </span>
      </span>
    </label>
  );
}

/** Goes to the rollout, or to the fleet when there is none. */
function useRevert(name: string, onClose: () => void) {
  const client = useQueryClient();
  const navigate = useNavigate();
  return useMutation({
    mutationFn: (body: { to: string; reason: string; expedite: boolean }) =>
      post('/fleets/{name}/actions/revert', body, { path: { name } }),
    onSuccess: async ({ message, rolloutId }) => {
      onClose();
      announceNow(sentence(message));
      void client.invalidateQueries({ queryKey: fleetKeys.all });
      await navigate(rolloutId ? `/rollouts/${rolloutId}` : `/fleets/${encodeURIComponent(name)}`);
    },
  });
}
