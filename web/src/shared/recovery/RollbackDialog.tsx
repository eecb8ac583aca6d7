import { useQuery } from '@tanstack/react-query';
import { post } from '../api/client';
import { rollbackPlanQuery } from '../api/queries/plans';
import type { Rollout } from '../api/types';
import { PlanDialog } from './PlanDialog';
import { PlanView, planConsent } from './PlanView';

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
  const send = async (reason: string) => {
    await post(
      '/rollouts/{id}/actions/rollback',
      { reason, ...(expectedStatus && { expectedStatus }) },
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
      consent={planConsent(query.data)}
      send={(_, reason) => send(reason)}
      sendWithoutPlan={send}
      onClose={onClose}
    >
      {(plan) => <PlanView fleets={[{ fleet: plan.fleet, plan }]} />}
    </PlanDialog>
  );
}
