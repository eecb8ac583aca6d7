import type { RevertPlan } from '../api/types';
import { groupChanges } from '../lib/changes';
import { plural } from '../lib/numbers';
import { sentence } from '../lib/sentence';
import { ConfigChange } from '../ui/ConfigChange';
import styles from '../ui/Revert.module.css';

/** The diffs and warnings of a planned revert or promotion. */
export function PlanChanges({
  fleet,
  plan,
}: {
  fleet: string;
  plan: Pick<RevertPlan, 'changes' | 'changed' | 'warnings'>;
}) {
  const shown = plan.changes.reduce((sum, change) => sum + change.agents, 0);
  return (
    <>
      {groupChanges(plan.changes.map((change) => ({ ...change, fleet }))).map((change, index) => (
        <ConfigChange
          key={`${change.fromRef} ${change.toRef}`}
          change={change}
          open={index === 0}
        />
      ))}
      {plan.changed > shown && (
        <p className={styles.note}>{plural(plan.changed - shown, 'more agent')} not shown</p>
      )}
      {plan.warnings.map((warning) => (
        <p key={warning} className={styles.warning}>
          {sentence(warning)}
        </p>
      ))}
    </>
  );
}
