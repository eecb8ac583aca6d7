import { useQuery } from '@tanstack/react-query';
import { rolloutChangesQuery } from '../../shared/api/queries/rollouts';
import type { Rollout, RolloutChange } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import { ConfigChange } from '../../shared/ui/ConfigChange';
import styles from '../../shared/ui/ConfigChange.module.css';
import { EmptyState } from '../../shared/ui/EmptyState';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';

/** Every distinct change once, with the number of agents that get it; the most common is open. */
export function Changes({ id, kind }: Pick<Rollout, 'id' | 'kind'>) {
  const changes = useQuery(rolloutChangesQuery(id));
  return (
    <QueryState query={changes} what="the changes" skeleton={<Skeleton lines={5} />}>
      {({ items, total }) =>
        items.length === 0 ? (
          <EmptyState icon="file" title="This rollout has no agents" />
        ) : (
          <>
            <ul className={styles.changes}>
              {items.map((change, index) => (
                <li key={`${change.fromRef} ${change.toRef}`}>
                  {kind === 'version' ? (
                    <Versions change={change} />
                  ) : (
                    <ConfigChange change={change} open={index === 0} />
                  )}
                </li>
              ))}
            </ul>
            {total > items.length && (
              <p className={styles.note}>
                and {plural(total - items.length, 'more change')} affecting fewer agents
              </p>
            )}
          </>
        )
      }
    </QueryState>
  );
}

function Versions({ change }: { change: RolloutChange }) {
  return (
    <p>
      <strong>{plural(change.agents, 'agent')}</strong>{' '}
      <code>
        {change.fromRef ?? 'unknown'} → {change.toRef}
      </code>
    </p>
  );
}
