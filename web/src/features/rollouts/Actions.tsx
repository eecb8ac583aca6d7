import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { refusalOf } from '../../shared/api/permissions';
import { asApiError } from '../../shared/api/problem';
import { meQuery } from '../../shared/api/queries/session';
import type { AnalysisFinding, NextAnswer, Rollout } from '../../shared/api/types';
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
import { ACTIONS, type ActionName, LABELS, PERMISSION, useRolloutAction } from './rolloutActions';

type Name = ActionName | 'accept-finding';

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

/** The server's next step, and Pause. The other actions are in a menu, with the reason if unavailable. */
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
  const applies: Partial<Record<Name, boolean>> = {
    'accept-finding': finding?.severity === 'pause',
    'accept-volume-drop': rollout.waves.some((wave) => wave.dataFlow),
    'override-backlog': offer('override-backlog') !== undefined,
  };
  const names = [...ACTIONS, 'accept-finding' as const].filter(
    (name) => applies[name] !== false && !next?.answers.map(nameOf).includes(name),
  );
  const allowed = names.filter((name) => !refusal(name));
  const shown: Name[] = allowed.filter((name) => name === 'approve' || name === 'pause');
  const button = (name: Name) => (
    <Button
      key={name}
      refused={refusal(name)}
      pending={name === 'pause' && pause.isPending}
      onClick={() => (name === 'pause' ? pause.mutate('') : setAsking(name))}
    >
      {name === 'accept-finding' ? 'Accept finding…' : LABELS[name]}
    </Button>
  );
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
        rolloutButton={(answer) => {
          const name = nameOf(answer);
          return name && button(name);
        }}
      />
      <div className={styles.buttons}>
        {shown.map(button)}
        <MoreMenu>
          {rollout.finishedAt &&
            previousRevision &&
            planned.button({ kind: 'revert', fleet, revision: previousRevision })}
          {[...new Set([...allowed, ...names])].filter((name) => !shown.includes(name)).map(button)}
        </MoreMenu>
      </div>
      {pause.isError && <ErrorNotice error={asApiError(pause.error)} />}
      <ApproveDialog id={id} open={asking === 'approve'} onClose={close} />
      {dialog()}
      {planned.dialog}
    </div>
  );
}
