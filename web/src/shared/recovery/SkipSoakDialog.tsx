import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { post } from '../api/client';
import { promotionPlanQuery } from '../api/queries/plans';
import type { RevisionTitle } from '../api/types';
import { sentence } from '../lib/sentence';
import { SelectField } from './fields';
import { PlanDialog } from './PlanDialog';
import { joinConsents, PlanView, planConsent, unmaskedField, Warnings } from './PlanView';

/** Promotes a waiting revision and all before it, without their soak. */
export function SkipSoakDialog({
  name,
  waiting,
  onClose,
}: {
  name: string;
  /** The newest first. */
  waiting: readonly RevisionTitle[];
  onClose: () => void;
}) {
  const [revision, setRevision] = useState(waiting[0]?.revision ?? '');
  const query = useQuery(promotionPlanQuery(name, revision));
  const { plan, refusal, revisions = [] } = query.data ?? {};
  const failures = revisions.filter(({ failed }) => failed).map(({ message }) => message);
  return (
    <PlanDialog
      title={`Promote waiting commits to ${name}`}
      submit="Promote"
      query={query}
      possible={plan !== undefined && !refusal}
      consent={joinConsents(
        failures.length > 0 && `Ship the failed change to ${name}`,
        planConsent(plan),
      )}
      needsReason
      selector={
        <SelectField label="All commits up to" value={revision} onChange={setRevision}>
          {waiting.map((title) => (
            <option key={title.revision} value={title.revision}>
              {title.subject ? `${title.subject} (${title.label})` : title.label}
            </option>
          ))}
        </SelectField>
      }
      send={({ planId }, reason) =>
        post(
          '/fleets/{name}/actions/promote',
          { reason, revision, ...(planId && { planId }), ...unmaskedField(plan) },
          { path: { name } },
        )
      }
      onClose={onClose}
    >
      {({ versions }) => (
        <>
          <Warnings texts={failures} />
          <PlanView fleets={[{ fleet: name, summary: refusal, plan }]} />
          {versions.map(({ program, from, to }) => (
            <p key={program}>
              {sentence(program)}: {from || 'not managed'} → {to || 'not managed'}
            </p>
          ))}
        </>
      )}
    </PlanDialog>
  );
}
