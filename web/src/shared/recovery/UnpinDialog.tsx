import { useQuery } from '@tanstack/react-query';
import { post } from '../api/client';
import { unpinPlanQuery } from '../api/queries/plans';
import { PlanDialog } from './PlanDialog';
import { PlanView, planConsent, unmaskedField } from './PlanView';

export function UnpinDialog({ name, onClose }: { name: string; onClose: () => void }) {
  const query = useQuery(unpinPlanQuery(name));
  return (
    <PlanDialog
      title={`Unpin ${name}`}
      submit="Unpin"
      query={query}
      possible={query.isSuccess && !query.data.refusal}
      consent={planConsent(query.data)}
      send={({ planId }, reason) =>
        post(
          '/fleets/{name}/actions/unpin',
          { reason, ...(planId && { planId }), ...unmaskedField(query.data) },
          { path: { name } },
        )
      }
      onClose={onClose}
    >
      {(plan) => (
        <PlanView
          fleets={[{ fleet: name, plan }]}
          outcome={`Fleet ${name} is pinned to an earlier revision. It will follow Git again.`}
        />
      )}
    </PlanDialog>
  );
}
