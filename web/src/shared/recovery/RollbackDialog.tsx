import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { post } from '../api/client';
import { rollbackPlanQuery } from '../api/queries/plans';
import type { ActionPlan, Rollout } from '../api/types';
import { CheckField } from './fields';
import { PlanDialog } from './PlanDialog';
import { PlanView, planConsent, unmaskedConsent } from './PlanView';

export function RollbackDialog({
  id,
  expectedStatus,
  onClose,
}: {
  id: string;
  /** The status that the page shows, if it shows one. */
  expectedStatus?: Rollout['status'];
  onClose: () => void;
}) {
  const query = useQuery(rollbackPlanQuery(id));
  // Optional, so that failed hosts can go back alone. It holds only for the plan that asked for it.
  const [unmasks, setUnmasks] = useState<ActionPlan>();
  const send = async (reason: string, allowUnmasked = false) => {
    await post(
      '/rollouts/{id}/actions/rollback',
      {
        reason,
        ...(expectedStatus && { expectedStatus }),
        ...(allowUnmasked && { allowUnmasked }),
      },
      { path: { id } },
    );
    return { message: 'rollback started' };
  };
  return (
    <PlanDialog
      title={`Roll back ${query.data?.fleet ?? ''}`}
      submit="Roll back"
      query={query}
      possible={query.isSuccess && !query.data.refusal}
      consent={planConsent(query.data && { ...query.data, lostMasks: [], lostRequired: [] })}
      send={(plan, reason) => send(reason, unmasks === plan)}
      sendWithoutPlan={send}
      onClose={onClose}
    >
      {(plan) => {
        const loss = unmaskedConsent([plan]);
        return (
          <>
            <PlanView fleets={[{ fleet: plan.fleet, plan }]} />
            {loss && (
              <CheckField
                checked={unmasks === plan}
                onChange={(checked) => setUnmasks(checked ? plan : undefined)}
              >
                <strong>{loss}</strong>, also from the hosts on which the change has succeeded
              </CheckField>
            )}
          </>
        );
      }}
    </PlanDialog>
  );
}
