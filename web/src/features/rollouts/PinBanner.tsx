import { useQuery } from '@tanstack/react-query';
import { fleetQuery } from '../../shared/api/queries/fleets';
import type { Rollout } from '../../shared/api/types';
import { NextStepView } from '../../shared/recovery/NextStepView';
import { PinNote } from '../../shared/recovery/PinNote';
import styles from '../../shared/ui/Revert.module.css';

/** Says that the rollout's fleet is pinned. It shows the fleet's next step once the rollout has none. */
export function PinBanner({ rollout: { fleetName, next } }: { rollout: Rollout }) {
  const { pin, revisionStatus } = useQuery(fleetQuery(fleetName)).data?.status ?? {};
  if (!pin) return null;
  return (
    <section className={styles.banner} aria-label="Pin">
      <div className={styles.outcome}>
        <h2>{fleetName} is pinned and doesn't follow Git</h2>
        <PinNote pin={pin} />
        {!next && <NextStepView next={revisionStatus?.reason?.next} />}
      </div>
    </section>
  );
}
