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
  primary = false,
}: {
  rollout: Rollout;
  finding: AnalysisFinding;
  primary?: boolean;
}) {
  // The dialog keeps the finding that the operator chose, even if another one takes its place.
  const [asking, setAsking] = useState<AnalysisFinding>();
  const action = rollout.actions.find((each) => each.action === 'accept-finding');
  const refused = useRefusal(PERMISSION, { allowed: false, ...action, fleet: rollout.fleetName });
  return (
    <>
      <Button
        variant={primary ? 'primary' : 'normal'}
        refused={refused}
        onClick={() => setAsking(finding)}
      >
        Accept finding…
      </Button>
      {asking && (
        <AcceptDialog id={rollout.id} finding={asking} onClose={() => setAsking(undefined)} />
      )}
    </>
  );
}

function AcceptDialog({
  id,
  finding,
  onClose,
}: {
  id: string;
  finding: AnalysisFinding;
  onClose: () => void;
}) {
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
