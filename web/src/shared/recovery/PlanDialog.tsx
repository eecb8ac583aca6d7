import { type UseQueryResult, useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useNavigate } from 'react-router';
import { asApiError } from '../api/problem';
import { commitKeys } from '../api/queries/commits';
import { fleetKeys } from '../api/queries/fleets';
import { rolloutKeys } from '../api/queries/rollouts';
import { systemKeys } from '../api/queries/system';
import { announceNow } from '../lib/announce';
import { sentence } from '../lib/sentence';
import { Dialog } from '../ui/Dialog';
import { DialogForm, ReasonField } from '../ui/FormDialog';
import { QueryState, Skeleton } from '../ui/QueryState';
import styles from '../ui/Revert.module.css';
import { CheckField } from './fields';

type Result = {
  message: string;
  /** The rollout to open. */
  rolloutId?: string | undefined;
  /** Replaces the form, and keeps the dialog open. */
  report?: ReactNode;
};

type Props<T> = {
  title: string;
  submit: string;
  query: UseQueryResult<T, Error>;
  /** Whether the plan can be carried out. */
  possible: boolean;
  /** The label of a checkbox that the operator must select first. */
  consent?: string | undefined;
  needsReason?: boolean;
  /** A field that selects another plan. */
  selector?: ReactNode;
  send: (plan: T, reason: string) => Promise<Result>;
  /** For an action that has to work even if its plan cannot be loaded. */
  sendWithoutPlan?: (reason: string) => Promise<Result>;
  onClose: () => void;
  children: (plan: T) => ReactNode;
};

/** Confirms an action once its plan is on screen. After a conflict, it shows the new plan. */
export function PlanDialog<T>(props: Props<T>) {
  const { query, needsReason = false, onClose } = props;
  const fallback = query.isError ? props.sendWithoutPlan : undefined;
  const send = query.isSuccess ? (reason: string) => props.send(query.data, reason) : fallback;
  const possible = props.possible || fallback !== undefined;
  const consent = fallback ? `${props.submit} without a preview` : props.consent;
  const client = useQueryClient();
  const navigate = useNavigate();
  const [reason, setReason] = useState('');
  // Consent holds only for the plan or the error that asked for it.
  const shown = query.error ?? query.data;
  const [consented, setConsented] = useState<T | Error>();
  const run = useMutation({
    mutationFn: (request: (reason: string) => Promise<Result>) => request(reason),
    onSuccess: async ({ message, rolloutId, report }) => {
      announceNow(sentence(message));
      for (const queryKey of [fleetKeys.all, commitKeys.all, rolloutKeys.all, systemKeys.stats])
        void client.invalidateQueries({ queryKey });
      if (report) return;
      onClose();
      if (rolloutId) await navigate(`/rollouts/${rolloutId}`);
    },
    onError: (error) => {
      if (asApiError(error).status === 409) void query.refetch();
    },
  });
  const loading = query.isFetching || query.isPlaceholderData;
  const ready = send !== undefined && !loading && possible && (!consent || consented === shown);
  const checkbox = possible && consent && (
    <div className={styles.warning}>
      <CheckField
        checked={consented === shown}
        onChange={(checked) => setConsented(checked ? shown : undefined)}
      >
        <strong>{consent}</strong>
      </CheckField>
    </div>
  );
  return (
    <Dialog title={props.title} open wide onClose={onClose}>
      {run.data?.report ?? (
        <DialogForm
          onClose={onClose}
          submit={props.submit}
          onSubmit={() => ready && run.mutate(send)}
          run={run}
          incomplete={!ready}
          consent={checkbox}
        >
          {props.selector}
          {query.isEnabled && (
            <QueryState query={query} what="the plan" skeleton={<Skeleton lines={8} />}>
              {props.children}
            </QueryState>
          )}
          {possible && <ReasonField required={needsReason} value={reason} onChange={setReason} />}
        </DialogForm>
      )}
    </Dialog>
  );
}
