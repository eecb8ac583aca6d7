import type { Hold } from '../api/types';
import styles from '../ui/Revert.module.css';

/** The stopped changes that no rollout brings to a host until a person agrees. */
export function Holds({ holds = [] }: { holds?: readonly Hold[] | undefined }) {
  return holds.map(({ id, text }) => (
    <p key={id} className={styles.warning}>
      <strong>Held:</strong> {text}.
    </p>
  ));
}
