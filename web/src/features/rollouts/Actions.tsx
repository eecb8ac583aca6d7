import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { refusalOf } from '../../shared/api/permissions';
import { asApiError } from '../../shared/api/problem';
import { meQuery } from '../../shared/api/queries/session';
import type { AnalysisFinding, Rollout } from '../../shared/api/types';
import { isStoppedByFailures } from '../../shared/lib/rollouts';
import { Button } from '../../shared/ui/Button';
import { ErrorNotice } from '../../shared/ui/ErrorNotice';
import { Menu } from '../../shared/ui/Menu';
import { AcceptFindingButton } from './AcceptFinding';
import styles from './Actions.module.css';
import { ApproveDialog } from './ApproveDialog';
import { ConfirmDialog } from './ConfirmDialog';
import {
  ACTIONS,
  ACTIONS_AFTER_FAILURES,
  type ActionName,
  LABELS,
  PERMISSION,
  useRolloutAction,
} from './rolloutActions';
import { answerTo, isOnlyRise } from './verdict';

/**
 * What the person can do now as buttons; the rest in a menu, where each says why not. When a
 * finding has stopped the rollout, only the answers to it are buttons.
 */
export function Actions({
  rollout,
  finding,
}: {
  rollout: Rollout;
  finding: AnalysisFinding | undefined;
}) {
  const me = useQuery(meQuery).data;
  const fleet = rollout.fleetName;
  const [asking, setAsking] = useState<ActionName>();
  const pause = useRolloutAction(rollout, 'pause');
  const stopped = isStoppedByFailures(rollout);
  const answer = answerTo(rollout, finding);
  const order =
    stopped || finding ? [...new Set([answer.action, ...ACTIONS_AFTER_FAILURES])] : ACTIONS;
  // Only rollouts with a data flow check have the action.
  const isChecked = rollout.waves.some((wave) => wave.dataFlow);
  const hasBacklogs = rollout.actions.some((each) => each.action === 'override-backlog');
  const names = order
    .filter((name) => isChecked || name !== 'accept-volume-drop')
    .filter((name) => hasBacklogs || name !== 'override-backlog');
  const all = names.map((name) => {
    const action = rollout.actions.find((each) => each.action === name);
    return { name, refused: refusalOf(me, PERMISSION, { allowed: false, ...action, fleet }) };
  });
  const allowed = all.filter(({ refused }) => refused === undefined);
  const asksToAccept = finding?.severity === 'pause';
  const acceptLeads = asksToAccept && !answer.isPrimary && isOnlyRise(rollout);
  const shown = allowed.filter(({ name }) =>
    finding
      ? name === answer.action
      : name !== 'override-backlog' || rollout.waiting?.code === 'backlog',
  );
  const others = [...allowed, ...all.filter((each) => !allowed.includes(each))].filter(
    (each) => !shown.includes(each),
  );
  const primary = answer.isPrimary ? answer.action : 'approve';
  const button = ({ name, refused }: (typeof all)[number]) => (
    <Button
      key={name}
      variant={name === primary && refused === undefined ? 'primary' : 'normal'}
      refused={refused}
      pending={name === 'pause' && pause.isPending}
      onClick={() => (name === 'pause' ? pause.mutate('') : setAsking(name))}
    >
      {LABELS[name]}
    </Button>
  );
  const close = () => setAsking(undefined);
  return (
    <div className={styles.area}>
      <div className={styles.buttons}>
        {shown.map(button)}
        {asksToAccept && (
          <AcceptFindingButton rollout={rollout} finding={finding} primary={acceptLeads} />
        )}
        {others.length > 0 && (
          <Menu
            label={finding ? 'Other actions' : 'Other actions, currently unavailable'}
            button="Other actions"
          >
            {() => <div className={styles.others}>{others.map(button)}</div>}
          </Menu>
        )}
      </div>
      {pause.isError && <ErrorNotice error={asApiError(pause.error)} />}
      <ApproveDialog id={rollout.id} open={asking === 'approve'} onClose={close} />
      {asking && asking !== 'approve' && asking !== 'pause' && (
        <ConfirmDialog rollout={rollout} action={asking} onClose={close} />
      )}
    </div>
  );
}
