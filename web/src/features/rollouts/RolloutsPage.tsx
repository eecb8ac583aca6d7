import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { pageQuery } from '../../shared/api/paging';
import { refusalOf } from '../../shared/api/permissions';
import { liveRolloutsQuery, rolloutListQuery } from '../../shared/api/queries/rollouts';
import { meQuery } from '../../shared/api/queries/session';
import { statsQuery } from '../../shared/api/queries/system';
import type { RolloutSummary } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import { Button } from '../../shared/ui/Button';
import { EmptyState } from '../../shared/ui/EmptyState';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Pager } from '../../shared/ui/Pager';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { RolloutList } from '../../shared/ui/RolloutList';
import { Tabs } from '../../shared/ui/Tabs';
import { ApproveDialog } from './ApproveDialog';
import { PERMISSION } from './rolloutActions';

const TABS = ['active', 'approval', 'history'] as const;
const PAGE_SIZE = 25;

const isWaiting = (rollout: RolloutSummary) => rollout.status === 'waiting_approval';

export default function RolloutsPage() {
  const [search] = useSearchParams();
  const tab = TABS.find((each) => each === search.get('tab')) ?? 'active';
  const live = useQuery(liveRolloutsQuery);
  return (
    <>
      <PageHeader
        title="Rollouts"
        note={live.data ? `${plural(live.data.total, 'active rollout')}` : ' '}
        actions={<Link to="/windows">Maintenance windows</Link>}
      />
      <Tabs
        label="Rollouts by state"
        current={tab}
        tabs={[
          { id: 'active', label: 'Active', to: '/rollouts', count: live.data?.total },
          {
            id: 'approval',
            label: 'Awaiting approval',
            to: '/rollouts?tab=approval',
            count: live.data?.items.filter(isWaiting).length,
          },
          { id: 'history', label: 'History', to: '/rollouts?tab=history' },
        ]}
      />
      {tab === 'history' ? (
        <History />
      ) : (
        <QueryState query={live} what="the rollouts" skeleton={<Skeleton lines={6} />}>
          {({ items }) => <Live items={tab === 'approval' ? items.filter(isWaiting) : items} />}
        </QueryState>
      )}
    </>
  );
}

function Live({ items }: { items: readonly RolloutSummary[] }) {
  const me = useQuery(meQuery).data;
  const [asking, setAsking] = useState<string>();
  const gitFailed = useQuery(statsQuery).data?.gitops.state === 'error';
  if (items.length === 0 && gitFailed) {
    return (
      <EmptyState
        icon="warning"
        title="No active rollouts"
        action={<Link to="/gitops">Open GitOps</Link>}
      >
        The last sync with Git failed, so no change is on its way.
      </EmptyState>
    );
  }
  if (items.length === 0) {
    return (
      <EmptyState
        icon="checkCircle"
        title="No active rollouts"
        action={<Link to="/rollouts?tab=history">Past rollouts</Link>}
      >
        The next change in Git starts a rollout for each affected fleet.
      </EmptyState>
    );
  }
  return (
    <Panel title="In progress" note="newest first" flush>
      <RolloutList
        rollouts={items}
        actions={(rollout) =>
          isWaiting(rollout) && (
            <Button
              variant="primary"
              refused={refusalOf(me, PERMISSION, { allowed: true, fleet: rollout.fleetName })}
              aria-label={`Approve ${rollout.fleetName}`}
              onClick={() => setAsking(rollout.id)}
            >
              Approve
            </Button>
          )
        }
      />
      {asking && <ApproveDialog id={asking} open onClose={() => setAsking(undefined)} />}
    </Panel>
  );
}

function History() {
  const [search, setSearch] = useSearchParams();
  const page = Math.max(1, Number(search.get('page')) || 1);
  const fleet = search.get('fleet');
  const rollouts = useQuery(
    rolloutListQuery({
      active: false,
      ...(fleet && { fleet: [fleet] }),
      ...pageQuery(page, PAGE_SIZE),
    }),
  );
  return (
    <QueryState query={rollouts} what="the rollouts" skeleton={<Skeleton lines={6} />}>
      {({ items, total }) =>
        total === 0 ? (
          <EmptyState
            icon="rollouts"
            title={`No finished rollouts${fleet ? ` for ${fleet}` : ''} yet`}
          />
        ) : (
          <Panel
            title={fleet ? `History of ${fleet}` : 'History'}
            note="newest first"
            actions={fleet && <Link to="/rollouts?tab=history">All fleets</Link>}
            flush
          >
            <RolloutList rollouts={items} />
            <Pager
              page={page}
              pageSize={PAGE_SIZE}
              total={total}
              onPage={(next) =>
                setSearch({ tab: 'history', ...(fleet && { fleet }), page: String(next) })
              }
            />
          </Panel>
        )
      }
    </QueryState>
  );
}
