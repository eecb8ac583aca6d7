import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { post } from '../api/client';
import { revertPlanQuery } from '../api/queries/plans';
import { commitTitle, shortRevision } from '../lib/gitops';
import { plural } from '../lib/numbers';
import { ExpediteField, SelectField } from './fields';
import { PIN } from './PinNote';
import { PlanDialog } from './PlanDialog';
import { PlanView, planConsent, unmaskedField } from './PlanView';

/** Returns a fleet to an earlier revision. Without `initial`, only the latest can be preselected. */
export function UndoToRevisionDialog({
  name,
  initial = '',
  onClose,
}: {
  name: string;
  initial: string | undefined;
  onClose: () => void;
}) {
  const [chosen, setChosen] = useState(initial);
  const [expedite, setExpedite] = useState(false);
  const query = useQuery({
    ...revertPlanQuery(name, chosen, expedite),
    placeholderData: keepPreviousData,
  });
  const { to: proposed = '', toLabel, revisions = [] } = query.data ?? {};
  // A default that skips revisions takes back more commits, so the operator has to choose.
  const mustChoose = !chosen && proposed !== '' && proposed !== revisions[0]?.commit.sha;
  const to = mustChoose ? '' : chosen || proposed;
  const plan = mustChoose ? undefined : query.data?.plan;
  const refusal = mustChoose ? 'select a revision to see its plan' : query.data?.refusal;
  const possible = plan !== undefined && !refusal;
  const submit = plan?.changed ? `Undo on ${plural(plan.changed, 'agent')}` : 'Pin the fleet';
  return (
    <PlanDialog
      title={`Undo changes in ${name}`}
      submit={possible ? submit : 'Undo'}
      query={query}
      possible={possible}
      consent={planConsent(plan)}
      needsReason
      selector={
        <SelectField label="Revision" value={to} onChange={setChosen}>
          {!revisions.some(({ commit }) => commit.sha === to) && (
            <option value={to}>{to ? (toLabel ?? shortRevision(to)) : 'Select a revision'}</option>
          )}
          {revisions.map(({ commit, label, replacedBy, replacedByLabel }) => (
            <option key={commit.sha} value={commit.sha}>
              Before{' '}
              {replacedBy.message
                ? `“${commitTitle(replacedBy)}”`
                : (replacedByLabel ?? shortRevision(replacedBy.sha))}{' '}
              ({label ?? shortRevision(commit.sha)})
            </option>
          ))}
        </SelectField>
      }
      send={(_, reason) =>
        post(
          '/fleets/{name}/actions/revert',
          {
            to,
            reason,
            expedite,
            ...(plan?.planId && { planId: plan.planId }),
            ...unmaskedField(plan),
          },
          { path: { name } },
        )
      }
      onClose={onClose}
    >
      {({ hasApprovals, hasWindows }) => (
        <>
          <PlanView
            fleets={[{ fleet: name, summary: refusal, plan }]}
            outcome={`Fleet ${name} will return to this revision and be pinned. ${PIN}`}
          />
          {possible && (expedite || hasApprovals || hasWindows) && (
            <ExpediteField checked={expedite} onChange={setExpedite} />
          )}
        </>
      )}
    </PlanDialog>
  );
}
