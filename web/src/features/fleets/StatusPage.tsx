import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useSearchParams } from 'react-router';
import { historyOverviewQuery } from '../../shared/api/queries/fleets';
import { ReasonDetails } from '../../shared/history/ReasonDetails';
import { isConfirmed } from '../../shared/lib/history';
import { countText, plural } from '../../shared/lib/numbers';
import { NextStepView } from '../../shared/recovery/NextStepView';
import { Dialog } from '../../shared/ui/Dialog';
import { EmptyState } from '../../shared/ui/EmptyState';
import { Choice } from '../../shared/ui/Menu';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Pager } from '../../shared/ui/Pager';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { Entry } from './Entry';
import { FleetTabs } from './FleetTabs';
import { NoFleets } from './NoFleets';
import { StatusMatrix } from './StatusMatrix';
import styles from './StatusPage.module.css';

const PAGE_SIZE = 50;
const LIMITS = ['10', '25', '50'].map((value) => ({ value, label: `${value} commits` }));

/** Fleets against commits. The fleets that are not well come first. */
export default function StatusPage() {
  const [search, setSearch] = useSearchParams();
  const change = (values: Record<string, string>) =>
    setSearch(
      Object.entries({ ...Object.fromEntries(search), ...values }).filter(([, value]) => value),
      { replace: true, preventScrollReset: true },
    );
  const limit = LIMITS.find(({ value }) => value === search.get('commits'))?.value ?? '10';
  const overview = useQuery({
    ...historyOverviewQuery(Number(limit)),
    placeholderData: keepPreviousData,
  });
  const all = overview.data?.fleets ?? [];
  const well = all.filter(({ revisionStatus }) => isConfirmed(revisionStatus));
  const unwell = all.length - well.length;
  const q = search.get('q') ?? '';
  const rows = [
    ...all.filter(({ revisionStatus }) => !isConfirmed(revisionStatus)),
    ...well,
  ].filter(({ fleet }) => fleet.includes(q.trim().toLowerCase()));
  const page = Math.max(
    1,
    Math.min(Math.trunc(Number(search.get('page'))) || 1, Math.ceil(rows.length / PAGE_SIZE)),
  );
  const openRow = all.find(({ fleet }) => fleet === search.get('fleet'));
  const open = openRow?.items.find(({ title }) => title.revision === search.get('revision'));
  return (
    <>
      <PageHeader
        title="Fleets"
        note={
          overview.data
            ? `${countText(well.length)} of ${plural(all.length, 'fleet')} up to date${unwell > 0 ? `, ${countText(unwell)} behind, failing or unconfirmed` : ''}`
            : ' '
        }
      />
      <FleetTabs current="status" />
      <QueryState query={overview} what="the fleets" skeleton={<Skeleton lines={8} />}>
        {({ revisions }) =>
          all.length === 0 ? (
            <NoFleets />
          ) : (
            <Panel
              title="Status by commit"
              note="newest commit first"
              flush
              actions={
                <div className={styles.controls}>
                  <Choice
                    legend="Latest commits"
                    legendHidden
                    value={limit}
                    options={LIMITS}
                    onChange={(commits) => change({ commits })}
                  />
                  <input
                    data-filter
                    type="search"
                    aria-label="Filter fleets"
                    placeholder="Fleet name"
                    defaultValue={q}
                    maxLength={200}
                    onChange={(event) => change({ q: event.target.value, page: '' })}
                  />
                </div>
              }
            >
              {rows.length === 0 ? (
                <EmptyState icon="search" title="No fleets match the filter" />
              ) : (
                <>
                  <StatusMatrix
                    revisions={revisions}
                    fleets={rows.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE)}
                    onOpen={(fleet, revision) => change({ fleet, revision })}
                  />
                  <Pager
                    page={page}
                    pageSize={PAGE_SIZE}
                    total={rows.length}
                    onPage={(next) => change({ page: String(next) })}
                  />
                </>
              )}
            </Panel>
          )
        }
      </QueryState>
      <Dialog
        title={open ? `${open.title.subject || open.title.label} in ${openRow?.fleet}` : 'Change'}
        open={open !== undefined}
        wide
        onClose={() => change({ fleet: '', revision: '' })}
      >
        {open && (
          <Entry entry={open}>
            <NextStepView next={open.reason.next} />
            <ReasonDetails reason={open.reason} />
          </Entry>
        )}
      </Dialog>
    </>
  );
}
