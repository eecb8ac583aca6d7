import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { post } from '../api/client';
import { failuresQuery } from '../api/queries/plans';
import { commitName, shortRevision } from '../lib/gitops';
import { listText } from '../lib/numbers';
import { sentence } from '../lib/sentence';
import styles from '../ui/Revert.module.css';
import { Time } from '../ui/Time';
import { CheckField } from './fields';
import { PlanDialog } from './PlanDialog';

/** Accepts single failures or regressions of a fleet as intended, or as false alarms. */
export function AcceptFailuresDialog({ name, onClose }: { name: string; onClose: () => void }) {
  const query = useQuery(failuresQuery(name));
  const [failures, setFailures] = useState<string[]>([]);
  const toggle = (id: string) =>
    setFailures(failures.includes(id) ? failures.filter((each) => each !== id) : [...failures, id]);
  return (
    <PlanDialog
      title={`Accept failures in ${name}`}
      submit="Accept"
      query={query}
      possible={failures.length > 0}
      send={(_, reason) => post('/fleets/{name}/accept', { failures, reason }, { path: { name } })}
      onClose={onClose}
    >
      {({ items }) =>
        items.length === 0 ? (
          <p>The fleet has no open failure.</p>
        ) : (
          <>
            <p>
              Select what is intended or a false alarm. When no failure is open, the change{' '}
              <strong>can reach the fleets that come after {name}</strong>. A stopped rollout stays
              stopped.
            </p>
            {items.map(({ id, text, revision, commits, hosts, foundAt }) => (
              <CheckField key={id} checked={failures.includes(id)} onChange={() => toggle(id)}>
                {sentence(text)}
                <span className={styles.note}>
                  {commits
                    ? listText(commits.map(commitName))
                    : `Revision ${shortRevision(revision)}`}
                  {hosts.length > 0 && ` on ${listText(hosts)}`}, <Time at={foundAt} />
                </span>
              </CheckField>
            ))}
          </>
        )
      }
    </PlanDialog>
  );
}
