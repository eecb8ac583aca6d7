import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link } from 'react-router';
import { post } from '../api/client';
import { type CommitVerb, commitPlanQuery } from '../api/queries/plans';
import type { CommitActionPlan, CommitActionResult } from '../api/types';
import { splitDeclaration } from '../lib/declaration';
import { commitLabel } from '../lib/gitops';
import { listText, plural } from '../lib/numbers';
import { sentence } from '../lib/sentence';
import { Button } from '../ui/Button';
import styles from '../ui/Revert.module.css';
import { ACTION_LABELS, type CommitAction } from './action';
import { ExpediteField, SelectField } from './fields';
import { GitRevertAdvice } from './GitRevertAdvice';
import { PIN } from './PinNote';
import { PlanDialog } from './PlanDialog';
import { joinConsents, PlanView, unmaskedConsent, Warnings } from './PlanView';
import { RollbackDialog } from './RollbackDialog';

/** Undoes, accepts or promotes a commit. A promotion needs a selected fleet. */
export function CommitDialog({ action, onClose }: { action: CommitAction; onClose: () => void }) {
  const { kind, sha } = action;
  const [fleet, setFleet] = useState(action.fleet ?? '');
  const [expedite, setExpedite] = useState(false);
  const [rollback, setRollback] = useState<string>();
  const fleets = fleet ? [fleet] : [];
  const query = useQuery({
    ...commitPlanQuery(kind, sha, fleets, expedite),
    // Keeps the Expedite checkbox, and its focus, while the new plan loads.
    ...(kind === 'undo' && { placeholderData: keepPreviousData }),
    enabled: kind !== 'promote' || fleet !== '',
  });
  if (rollback) return <RollbackDialog id={rollback} onClose={onClose} />;
  const subject = query.data?.commit.subject ?? '';
  const delayed = kind === 'undo' && query.data?.fleets.some(({ plan }) => plan?.delays.length);
  const send = async ({ planId, needsConsent }: CommitActionPlan, reason: string) => {
    const body = {
      reason,
      ...(fleet && { fleets }),
      ...(planId && { planId }),
      ...(needsConsent && { allowUnmasked: true }),
      ...(expedite && { expedite }),
    };
    const result = await post(`/commits/{sha}/actions/${kind}`, body, { path: { sha } });
    const [only, ...others] = result.fleets;
    return only?.done && others.length === 0
      ? only
      : { message: result.message, report: <Report {...result} /> };
  };
  return (
    <PlanDialog
      title={`${ACTION_LABELS[kind]} ${commitLabel({ sha, subject })}`}
      submit={ACTION_LABELS[kind]}
      query={query}
      possible={query.data?.planId !== undefined}
      consent={query.data && consentOf(kind, query.data)}
      needsReason
      selector={
        <SelectField label="Fleet" value={fleet} onChange={setFleet}>
          <option value="">
            {kind === 'promote' ? 'Select a fleet' : 'All of its fleets that you may operate'}
          </option>
          {action.fleets.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </SelectField>
      }
      send={send}
      onClose={onClose}
    >
      {(plan) => (
        <>
          <CommitPlan plan={plan} onRollback={setRollback} />
          {(delayed || expedite) && <ExpediteField checked={expedite} onChange={setExpedite} />}
        </>
      )}
    </PlanDialog>
  );
}

function consentOf(kind: CommitVerb, { fleets }: CommitActionPlan) {
  switch (kind) {
    case 'undo':
      return unmaskedConsent(fleets.flatMap(({ plan }) => plan ?? []));
    case 'promote':
      return joinConsents(
        fleets.some(({ plan }) => plan?.warnings.length) && 'Promote despite the warnings',
        unmaskedConsent(fleets.flatMap(({ plan }) => plan ?? [])),
      );
    case 'accept':
      return undefined;
  }
}

/** Undefined for a hotfix, because only the server's summary says what that is made of. */
function outcomeOf(fleets: CommitActionPlan['fleets']) {
  const by = (wanted: string) => {
    const names = fleets.filter(({ method }) => method === wanted).map(({ fleet }) => fleet);
    return names.length > 0 && `${names.length > 1 ? 'Fleets' : 'Fleet'} ${listText(names)}`;
  };
  if (by('revert'))
    return `${by('revert')} will return to a revision before this commit and be pinned. ${PIN}`;
  return by('promotion') && !by('hotfix')
    ? `${by('promotion')} will get this commit in waves, without waiting for earlier stages.`
    : undefined;
}

const ACCEPTS =
  'Accepting marks this as intended. A rollout or promotion that waits only because of it continues.';
const TAKES_OTHERS = 'This also undoes other commits';

function CommitPlan({
  plan: { commit, summary, fleets, otherFleets, gitRevert },
  onRollback,
}: {
  plan: CommitActionPlan;
  onRollback: (rolloutId: string) => void;
}) {
  // The summaries name the later fleets that an acceptance covers.
  const later = new Set(fleets.flatMap(({ laterFleets }) => laterFleets));
  for (const { fleet } of fleets) later.delete(fleet);
  const failures = fleets.flatMap((each) => each.failures);
  const takesOthers = fleets.some(({ plan }) => plan?.loses.some(({ sha }) => sha !== commit.sha));
  return (
    <>
      {fleets.length === 0 && <p>{sentence(summary)}</p>}
      <PlanView fleets={fleets} outcome={outcomeOf(fleets)}>
        <Warnings texts={failures.map((each) => splitDeclaration(each).text)} />
        {failures.length > 0 && <p>{ACCEPTS}</p>}
        {takesOthers && (
          <div className={styles.warning}>
            {gitRevert ? (
              <GitRevertAdvice
                revert={gitRevert}
                title={`${TAKES_OTHERS}. To keep them, use Git instead`}
              />
            ) : (
              TAKES_OTHERS
            )}
          </div>
        )}
      </PlanView>
      {fleets.map(
        ({ fleet, rollbackRolloutId }) =>
          rollbackRolloutId && (
            <p key={fleet} className={styles.note}>
              The rollout in {fleet} hasn't finished, so a rollback is faster.{' '}
              <Button onClick={() => onRollback(rollbackRolloutId)}>Roll back instead…</Button>
            </p>
          ),
      )}
      {otherFleets > later.size && (
        <p className={styles.note}>
          The commit also changes {plural(otherFleets - later.size, 'other fleet')}.
        </p>
      )}
      {gitRevert && !takesOthers && (
        <GitRevertAdvice revert={gitRevert} title="To remove it from Git too" />
      )}
    </>
  );
}

/** An error in one fleet does not stop the action in the others, so each has its own result. */
function Report({ fleets }: CommitActionResult) {
  return (
    <div className={styles.outcome}>
      {fleets.map(({ fleet, done, message }) => (
        <div key={fleet} {...(!done && { role: 'alert', className: styles.warning })}>
          <h3>
            <Link to={`/fleets/${encodeURIComponent(fleet)}`}>{fleet}</Link>
          </h3>
          <p>{done ? sentence(message) : `Failed: ${message}`}</p>
        </div>
      ))}
    </div>
  );
}
