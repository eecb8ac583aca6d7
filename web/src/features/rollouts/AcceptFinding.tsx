import { useState } from 'react';
import { useRefusal } from '../../shared/api/permissions';
import type { AnalysisFinding, Rollout } from '../../shared/api/types';
import { Button } from '../../shared/ui/Button';
import { FormDialog, ReasonField } from '../../shared/ui/FormDialog';
import { PERMISSION, useAcceptFinding } from './rolloutActions';

/** Accepts one finding that may be intended. The rollout's other findings stay open. */
export function AcceptFindingButton({
  rollout,
  finding,
}: {
  rollout: Rollout;
  finding: AnalysisFinding;
}) {
  const [asking, setAsking] = useState(false);
  const action = rollout.actions.find((each) => each.action === 'accept-finding');
  const refused = useRefusal(PERMISSION, { allowed: false, ...action, fleet: rollout.fleetName });
  return (
    <>
      <Button refused={refused} onClick={() => setAsking(true)}>
        Accept finding…
      </Button>
      {asking && (
        <AcceptFindingDialog id={rollout.id} chosen={finding} onClose={() => setAsking(false)} />
      )}
    </>
  );
}

export function AcceptFindingDialog({
  id,
  chosen,
  onClose,
}: {
  id: string;
  chosen: AnalysisFinding;
  onClose: () => void;
}) {
  // The dialog keeps the finding that the operator chose, even if another one takes its place.
  const [finding] = useState(chosen);
  const [reason, setReason] = useState('');
  const run = useAcceptFinding(id, finding.id, onClose);
  return (
    <FormDialog
      title="Accept finding"
      onClose={onClose}
      submit="Accept finding"
      onSubmit={() => run.mutate(reason)}
      run={run}
    >
      <p>{finding.text}</p>
      <p>Accept this only if it is intended. The rollout continues when no finding is open.</p>
      <ReasonField
        value={reason}
        required={false}
        note="shown in the timeline"
        onChange={setReason}
      />
    </FormDialog>
  );
}
