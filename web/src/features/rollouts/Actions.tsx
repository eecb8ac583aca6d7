import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { refusalOf } from '../../shared/api/permissions';
import { asApiError } from '../../shared/api/problem';
import { meQuery } from '../../shared/api/queries/session';
import type { AnalysisFinding, NextAnswer, Rollout, RolloutAction } from '../../shared/api/types';
import { NextStepView } from '../../shared/recovery/NextStepView';
import { RollbackDialog } from '../../shared/recovery/RollbackDialog';
import { useActions } from '../../shared/recovery/useActions';
import { Button } from '../../shared/ui/Button';
import { ErrorNotice } from '../../shared/ui/ErrorNotice';
import { MoreMenu } from '../../shared/ui/Menu';
import { AcceptFindingDialog } from './AcceptFinding';
import styles from './Actions.module.css';
import { ApproveDialog } from './ApproveDialog';
import { ConfirmDialog } from './ConfirmDialog';
import { ACTIONS, LABELS, PERMISSION, useRolloutAction } from './rolloutActions';

type Name = RolloutAction['action'];

const ANSWERS: Partial<Record<NextAnswer['kind'], Name>> = {
  approve: 'approve',
  resume: 'resume',
  retry: 'retry-failed',
  abort: 'abort',
  rollback: 'rollback',
  accept_finding: 'accept-finding',
  override_freeze: 'override-freeze',
  override_backlog: 'override-backlog',
};

/** The server's next step, and Pause. A menu has the other actions that the rollout's state permits. */
export function Actions({
  rollout,
  finding,
}: {
  rollout: Rollout;
  finding: AnalysisFinding | undefined;
}) {
  const { id, fleetName: fleet, next, previousRevision } = rollout;
  const me = useQuery(meQuery).data;
  const [asking, setAsking] = useState<Name>();
  const pause = useRolloutAction(rollout, 'pause');
  const planned = useActions();
  const offer = (name: Name) => rollout.actions.find((each) => each.action === name);
  const refusal = (name: Name) =>
    refusalOf(me, PERMISSION, { allowed: false, ...offer(name), fleet });
  const nameOf = (answer: NextAnswer) =>
    answer.rolloutId === id ? ANSWERS[answer.kind] : undefined;
  const answered = (next?.answers ?? []).flatMap((answer) =>
    // Accepting the commit accepts its findings.
    answer.kind === 'accept' ? ['accept-finding', 'accept-volume-drop'] : nameOf(answer),
  );
  const names = [
    ...ACTIONS,
    ...(finding?.severity === 'pause' ? ['accept-finding' as const] : []),
  ].filter((name) => offer(name)?.allowed && !answered.includes(name));
  // Only an operator's pause passes on to the rollout of a later commit.
  const isPaused = rollout.status === 'paused';
  const shown: Name[] = names.filter(
    (name) => name === 'approve' || (name === 'pause' && !isPaused),
  );
  const button = (name: Name, isPrimary = false) => (
    <Button
      key={name}
      variant={isPrimary ? 'primary' : 'normal'}
      refused={refusal(name)}
      pending={name === 'pause' && pause.isPending}
      onClick={() => (name === 'pause' ? pause.mutate('') : setAsking(name))}
    >
      {name === 'pause' && isPaused ? 'Keep paused after new commits' : LABELS[name]}
    </Button>
  );
  const more = names.filter((name) => !shown.includes(name)).map((name) => button(name));
  if (rollout.finishedAt && previousRevision)
    more.unshift(planned.button({ kind: 'revert', fleet, revision: previousRevision }));
  const close = () => setAsking(undefined);
  const dialog = () => {
    switch (asking) {
      case undefined:
      case 'approve':
      case 'pause':
        return null;
      case 'rollback':
        return <RollbackDialog id={id} expectedStatus={rollout.status} onClose={close} />;
      case 'accept-finding':
        return finding && <AcceptFindingDialog id={id} chosen={finding} onClose={close} />;
      default:
        return <ConfirmDialog rollout={rollout} action={asking} onClose={close} />;
    }
  };
  return (
    <div className={styles.area}>
      <NextStepView
        next={next}
        about={rollout.causedBy?.sha}
        rolloutButton={(answer) => {
          const name = nameOf(answer);
          return name && button(name, answer.recommended);
        }}
      />
      <div className={styles.buttons}>
        {shown.map((name) => button(name))}
        {more.length > 0 && <MoreMenu>{more}</MoreMenu>}
      </div>
      {pause.isError && <ErrorNotice error={asApiError(pause.error)} />}
      <ApproveDialog id={id} open={asking === 'approve'} onClose={close} />
      {dialog()}
      {planned.dialog}
    </div>
  );
}
