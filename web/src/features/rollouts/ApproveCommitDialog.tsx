import { useMutation, useQueries, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { post } from '../../shared/api/client';
import { refusalOf } from '../../shared/api/permissions';
import { commitKeys } from '../../shared/api/queries/commits';
import { rolloutKeys, rolloutQuery } from '../../shared/api/queries/rollouts';
import { meQuery } from '../../shared/api/queries/session';
import type { CommitSummary, Rollout, RolloutSummary } from '../../shared/api/types';
import { announceNow } from '../../shared/lib/announce';
import { commitLabel } from '../../shared/lib/gitops';
import { plural } from '../../shared/lib/numbers';
import { waveLabel } from '../../shared/lib/rollouts';
import { Dialog } from '../../shared/ui/Dialog';
import { DialogForm, ReasonField } from '../../shared/ui/FormDialog';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { ApprovalSummary, ApprovalWarnings } from './ApprovalSummary';
import { released } from './approvals';
import { Changes } from './Changes';
import styles from './dialogs.module.css';
import { PERMISSION } from './rolloutActions';

/** One approval for the waves that were waiting when the dialog opened. */
export function ApproveCommitDialog({
  commit,
  waiting,
  onClose,
}: {
  commit: CommitSummary;
  waiting: readonly RolloutSummary[];
  onClose: () => void;
}) {
  const [seen] = useState(waiting);
  const queries = useQueries({ queries: seen.map(({ id }) => rolloutQuery(id)) });
  const missing = queries.find((query) => query.data === undefined);
  return (
    <Dialog title={`Approve commit ${commitLabel(commit)}`} open onClose={onClose} wide="columns">
      {missing ? (
        <QueryState query={missing} what="the rollouts" skeleton={<Skeleton lines={6} />}>
          {() => null}
        </QueryState>
      ) : (
        <Form
          commit={commit}
          seen={seen}
          rollouts={queries.flatMap((query) => query.data ?? [])}
          onClose={onClose}
        />
      )}
    </Dialog>
  );
}

function Form({
  commit,
  seen,
  rollouts,
  onClose,
}: {
  commit: CommitSummary;
  seen: readonly RolloutSummary[];
  rollouts: readonly Rollout[];
  onClose: () => void;
}) {
  const me = useQuery(meQuery).data;
  const client = useQueryClient();
  const [reason, setReason] = useState('');
  const refusal = (rollout: Rollout) => {
    if (rollout.currentWave !== seen.find(({ id }) => id === rollout.id)?.currentWave)
      return 'This wave has already been approved.';
    const action = rollout.actions.find((each) => each.action === 'approve');
    return refusalOf(me, PERMISSION, { allowed: false, ...action, fleet: rollout.fleetName });
  };
  const allowed = rollouts.filter((rollout) => refusal(rollout) === undefined);
  const run = useMutation({
    mutationFn: () =>
      post(
        '/commits/{sha}/actions/approve',
        {
          reason,
          waves: allowed.map(({ id, currentWave }) => ({ rolloutId: id, wave: currentWave })),
        },
        { path: { sha: commit.sha } },
      ),
    onSuccess: ({ items }) => {
      announceNow(`${plural(items.filter((item) => item.approved).length, 'wave')} approved`);
      if (items.every((item) => item.approved)) onClose();
    },
    onSettled: () =>
      Promise.all(
        [rolloutKeys.all, commitKeys.details].map((queryKey) =>
          client.invalidateQueries({ queryKey }),
        ),
      ),
  });
  if (run.data) {
    return (
      <div role="alert">
        <ul className={styles.summary}>
          {run.data.items.map(({ rolloutId, fleetName, error }) => (
            <li key={rolloutId}>
              <strong>{fleetName}</strong>: {error ? `not approved, ${error}` : 'approved'}
            </li>
          ))}
        </ul>
      </div>
    );
  }
  const agents = allowed.reduce((sum, rollout) => sum + released(rollout), 0);
  const fleets = new Set(allowed.map((rollout) => rollout.fleetName)).size;
  return (
    <DialogForm
      onClose={onClose}
      submit={`Approve for ${plural(agents, 'agent')} in ${plural(fleets, 'fleet')}`}
      onSubmit={() => run.mutate()}
      incomplete={allowed.length === 0}
      run={run}
    >
      <p className={styles.subject}>
        <code>{commit.sha.slice(0, 7)}</code>
        {commit.author && ` by ${commit.author}`}
      </p>
      <ApprovalWarnings rollouts={rollouts} />
      <div className={styles.review}>
        <div className={styles.summary}>
          <Changes rollouts={rollouts} />
        </div>
        <div className={styles.summary}>
          {rollouts.map((rollout) => {
            const wave = rollout.waves[rollout.currentWave];
            const refused = refusal(rollout);
            return (
              <section key={rollout.id} className={`${styles.summary} ${styles.fleet}`}>
                <h3>
                  {rollout.fleetName}
                  {wave && `: wave ${waveLabel(wave)}`}
                </h3>
                {refused ? (
                  <p>Not included. {refused}</p>
                ) : (
                  <ApprovalSummary rollout={rollout} amongOthers={rollouts.length > 1} />
                )}
              </section>
            );
          })}
        </div>
      </div>
      <ReasonField value={reason} note="shown in the timelines" onChange={setReason} />
    </DialogForm>
  );
}
