import { useState } from 'react';
import { useRefusal } from '../../shared/api/permissions';
import type { Rollout } from '../../shared/api/types';
import { Button } from '../../shared/ui/Button';
import { FormDialog, ReasonField } from '../../shared/ui/FormDialog';
import { PERMISSION, useAcceptFinding } from './actions';

type Finding = NonNullable<Rollout['analysis']>['findings'][number];

/** The open findings that may be intended. An operator accepts each one separately. */
export function AcceptFindings({ rollout }: { rollout: Rollout }) {
  const [asking, setAsking] = useState<Finding>();
  const action = rollout.actions.find((each) => each.action === 'accept-finding');
  const refused = useRefusal(PERMISSION, { allowed: false, ...action, fleet: rollout.fleetName });
  const open = (rollout.analysis?.findings ?? []).filter(
    (finding) => finding.severity === 'pause' && !finding.acceptedAt,
  );
  return (
    <>
      {open.map((finding) => (
        <p key={finding.id}>
          {finding.text}{' '}
          <Button refused={refused} onClick={() => setAsking(finding)}>
            Accept…
          </Button>
        </p>
      ))}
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
  finding: Finding;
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
