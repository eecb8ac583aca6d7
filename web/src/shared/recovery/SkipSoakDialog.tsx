import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { post } from '../api/client';
import { promotionPlanQuery } from '../api/queries/plans';
import type { RevisionTitle } from '../api/types';
import { sentence } from '../lib/sentence';
import { SelectField } from './fields';
import { PlanDialog } from './PlanDialog';
import { PlanView, restoreConsent } from './PlanView';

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
  const failed = revisions.some((each) => each.failed);
  return (
    <PlanDialog
      title={`Promote to ${name} now`}
      submit="Promote now"
      query={query}
      possible={plan !== undefined && !refusal}
      consent={failed ? `Ship the failed change to ${name}` : restoreConsent(plan)}
      needsReason
      selector={
        <SelectField label="All commits up to" value={revision} onChange={setRevision}>
          {waiting.map((title) => (
            <option key={title.revision} value={title.revision}>
              {title.label} {title.subject}
            </option>
          ))}
        </SelectField>
      }
      send={({ planId }, reason) =>
        post(
          '/fleets/{name}/actions/promote',
          { reason, revision, ...(planId && { planId }) },
          { path: { name } },
        )
      }
      onClose={onClose}
    >
      {({ versions }) => (
        <>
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
