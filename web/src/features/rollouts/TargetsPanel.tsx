import { useQuery } from '@tanstack/react-query';
import { Link, useSearchParams } from 'react-router';
import { operationUrl } from '../../shared/api/client';
import { pageQuery } from '../../shared/api/paging';
import { rolloutTargetsQuery } from '../../shared/api/queries/rollouts';
import type { Rollout, RolloutTarget } from '../../shared/api/types';
import { countText } from '../../shared/lib/numbers';
import { TARGET_GROUPS, type TargetGroup, targetStatus } from '../../shared/lib/rollouts';
import { sentence } from '../../shared/lib/sentence';
import { Countdown } from '../../shared/ui/Countdown';
import { EmptyState } from '../../shared/ui/EmptyState';
import { Pager } from '../../shared/ui/Pager';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { Status } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import table from '../../shared/ui/table.module.css';
import { TargetDialog } from './TargetDialog';
import styles from './TargetsPanel.module.css';

const PAGE_SIZE = 15;

/**
 * The agents, those first with which something happens. The address says which wave, which state,
 * which page, and of which agent the steps are shown.
 */
export function TargetsPanel({ rollout }: { rollout: Rollout }) {
  const [search, setSearch] = useSearchParams();
  const wave = rollout.waves.find((each) => String(each.index) === search.get('wave'));
  const name = search.get('is') ?? '';
  const group = name in TARGET_GROUPS ? TARGET_GROUPS[name as TargetGroup] : undefined;
  const page = Math.max(1, Number(search.get('page')) || 1);
  const wanted = {
    sort: 'activity' as const,
    ...(wave && { wave: wave.index }),
    ...(group && { status: [...group.statuses] }),
  };
  const targets = useQuery(
    rolloutTargetsQuery(rollout.id, { ...wanted, ...pageQuery(page, PAGE_SIZE) }),
  );
  const file = operationUrl(
    '/rollouts/{id}/targets',
    { id: rollout.id },
    { ...wanted, format: 'excel' },
  );
  const addressWith = (key: string, value: string) => {
    const next = new URLSearchParams(search);
    if (value === '') next.delete(key);
    else next.set(key, value);
    return `?${next}`;
  };
  const go = (address: string) => setSearch(address, { preventScrollReset: true });
  const shown = search.get('target');
  const filter = [group?.word.toLowerCase(), wave && `wave ${wave.name}`].filter(Boolean);
  return (
    <Panel
      title="Agents"
      note={targets.data && [countText(targets.data.total), ...filter].join(', ')}
      actions={
        <>
          {filter.length > 0 && (
            <Link to="?" preventScrollReset>
              Show all
            </Link>
          )}
          <a href={file} download>
            Export CSV
          </a>
        </>
      }
      flush
    >
      <QueryState query={targets} what="the agents" skeleton={<Skeleton lines={6} />}>
        {({ items, total }) =>
          items.length === 0 ? (
            <EmptyState icon="agents" title="No agents in this part of the rollout" />
          ) : (
            <>
              <table className={`${table.table} ${styles.targets}`}>
                <thead>
                  <tr>
                    <th scope="col">Host</th>
                    <th scope="col">Status</th>
                    <th scope="col">Details</th>
                    <th scope="col" className={styles.minor}>
                      Wave
                    </th>
                    <th scope="col" className={styles.minor}>
                      Updated
                    </th>
                  </tr>
                </thead>
                <tbody>
                  {items.map((target) => (
                    <Row
                      key={target.agentId}
                      target={target}
                      wave={rollout.waves[target.wave]?.name ?? ''}
                      to={addressWith('target', target.agentId)}
                    />
                  ))}
                </tbody>
              </table>
              {total > PAGE_SIZE && (
                <Pager
                  page={page}
                  pageSize={PAGE_SIZE}
                  total={total}
                  onPage={(next) => go(addressWith('page', String(next)))}
                />
              )}
            </>
          )
        }
      </QueryState>
      {shown && (
        <TargetDialog
          rollout={rollout.id}
          agent={shown}
          onClose={() => go(addressWith('target', ''))}
        />
      )}
    </Panel>
  );
}

/** What holds the agent up or went wrong. */
export function reasonOf(target: RolloutTarget): string {
  if (target.status === 'cancelled') {
    return target.startedAt
      ? 'Was sent the change before the rollout ended'
      : 'Never received the change';
  }
  // The findings above and the target's dialog have the error.
  if (target.reason === 'data_flow') return 'Data flow check';
  if (target.reason === 'unproven') return 'Data flow unproven';
  return sentence(target.waiting?.text ?? target.progress?.error ?? target.lastError ?? '');
}

function Row({ target, wave, to }: { target: RolloutTarget; wave: string; to: string }) {
  const until = target.waiting?.until;
  return (
    <tr>
      <th scope="row" className={styles.host}>
        <Link to={to} preventScrollReset data-row>
          {target.hostname ?? target.agentId}
        </Link>
      </th>
      <td className={styles.status}>
        <Status status={targetStatus(target.status, target.waiting)} variant="quiet" />
      </td>
      <td className={styles.reason}>
        {reasonOf(target)}
        {until && (
          <>
            {', '}
            <Countdown until={until} />
          </>
        )}
      </td>
      <td className={styles.minor}>{wave}</td>
      <td className={styles.minor}>
        <Time at={target.finishedAt ?? target.startedAt} absent="not started" />
      </td>
    </tr>
  );
}
