import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link } from 'react-router';
import { fleetHistoryQuery } from '../../shared/api/queries/fleets';
import { EmptyState } from '../../shared/ui/EmptyState';
import { Pager } from '../../shared/ui/Pager';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { Entry } from './Entry';
import styles from './FleetPage.module.css';

const PAGE_SIZE = 5;

/** The changes of a fleet, each with its own commits, its state and its reason. */
export function HistoryPanel({ fleet }: { fleet: string }) {
  const history = useQuery(fleetHistoryQuery(fleet));
  const [chosen, setPage] = useState(1);
  const total = history.data?.items.length ?? 0;
  const page = Math.min(chosen, Math.ceil(total / PAGE_SIZE));
  return (
    <Panel
      title="Change history"
      note="newest first; open a commit to undo, accept or promote it"
      actions={
        <Link to={`/commits?${new URLSearchParams({ object: `Fleet/${fleet}` })}`}>
          All commits
        </Link>
      }
      className={styles.wide}
      flush
    >
      <QueryState query={history} what="the changes" skeleton={<Skeleton lines={4} />}>
        {({ items, revisionStatus }) =>
          total === 0 ? (
            <EmptyState icon="git" title="No recent changes" />
          ) : (
            <>
              <ol className={styles.entries}>
                {items.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE).map((entry) => (
                  <li key={`${entry.title.revision} ${entry.syncedAt}`}>
                    <Entry
                      entry={entry}
                      stated={
                        revisionStatus.reason?.next?.problem?.fleet === fleet
                          ? ''
                          : revisionStatus.text
                      }
                    />
                  </li>
                ))}
              </ol>
              {total > PAGE_SIZE && (
                <Pager page={page} pageSize={PAGE_SIZE} total={total} onPage={setPage} />
              )}
            </>
          )
        }
      </QueryState>
    </Panel>
  );
}
