import { useQuery } from '@tanstack/react-query';
import { post } from '../api/client';
import { rollbackPlanQuery } from '../api/queries/plans';
import type { Rollout } from '../api/types';
import { PlanDialog } from './PlanDialog';
import { PlanView, restoreConsent } from './PlanView';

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
  return (
    <PlanDialog
      title={`Roll back ${query.data?.fleet ?? ''}`}
      submit="Roll back"
      query={query}
      possible={query.isSuccess && !query.data.refusal}
      consent={restoreConsent(query.data)}
      send={async (_, reason) => {
        await post(
          '/rollouts/{id}/actions/rollback',
          { reason, ...(expectedStatus && { expectedStatus }) },
          { path: { id } },
        );
        return { message: 'rollback started' };
      }}
      onClose={onClose}
    >
      {(plan) => <PlanView fleets={[{ fleet: plan.fleet, plan }]} />}
    </PlanDialog>
  );
}
