import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useSearchParams } from 'react-router';
import { pageQuery } from '../../shared/api/paging';
import { useCan } from '../../shared/api/permissions';
import {
  auditFileUrl,
  auditKeys,
  auditListQuery,
  auditNewsQuery,
} from '../../shared/api/queries/audit';
import { countText, plural } from '../../shared/lib/numbers';
import { AuditList } from '../../shared/ui/AuditList';
import { Button } from '../../shared/ui/Button';
import { EmptyState, NotPermitted } from '../../shared/ui/EmptyState';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Pager } from '../../shared/ui/Pager';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import styles from './AuditPage.module.css';
import { Filters } from './Filters';
import { type AuditFilter, auditQuery, filterOf, searchOf } from './filter';

const PAGE_SIZE = 50;

/** Who did what, when, and who was refused what. */
export default function AuditPage() {
  const reads = useCan('audit:read');
  return (
    <>
      <PageHeader title="Audit log" note="every change and every denied attempt" />
      {reads ? <Log /> : <NotPermitted what="the audit log" />}
    </>
  );
}

function Log() {
  const [search, setSearch] = useSearchParams();
  const filter = filterOf(search);
  const query = auditQuery(filter);
  const page = Math.max(1, Number(search.get('page')) || 1);
  // The newest entry when the reader began: the pages behind it stay as they are.
  const top = Number(search.get('top')) || 0;
  const events = useQuery(
    auditListQuery({ ...query, ...(top && { after: top + 1 }), ...pageQuery(page, PAGE_SIZE) }),
  );
  const newest = top || (events.data?.items[0]?.id ?? 0);
  const change = (next: AuditFilter) => setSearch(searchOf(next));
  return (
    <>
      <Filters key={filter.actor} filter={filter} onChange={change} />
      <QueryState query={events} what="the audit log" skeleton={<Skeleton lines={9} />}>
        {({ items, total }) => (
          <Panel
            title="Entries"
            note={plural(total, 'entry', 'entries')}
            actions={
              <span className={styles.files}>
                <a href={auditFileUrl(query, 'excel')} download>
                  CSV
                </a>
                <a href={auditFileUrl(query, 'ndjson')} download>
                  NDJSON
                </a>
                <a href={auditFileUrl({ ...query, signed: true }, 'ndjson')} download>
                  Signed NDJSON
                </a>
              </span>
            }
            flush
          >
            {newest > 0 && <News filter={filter} newest={newest} onShow={() => change(filter)} />}
            {items.length === 0 ? (
              <EmptyState icon="search" title="No entries match these filters" />
            ) : (
              <AuditList events={items} />
            )}
            <Pager
              page={page}
              pageSize={PAGE_SIZE}
              total={total}
              onPage={(next) =>
                setSearch({ ...searchOf(filter), top: String(newest), page: String(next) })
              }
            />
          </Panel>
        )}
      </QueryState>
    </>
  );
}

/** Says that more came, and leaves the reader where they are until they want it. */
function News({
  filter,
  newest,
  onShow,
}: {
  filter: AuditFilter;
  newest: number;
  onShow: () => void;
}) {
  const client = useQueryClient();
  const count = useQuery(auditNewsQuery(auditQuery(filter), newest)).data ?? 0;
  if (count === 0) return null;
  return (
    <div className={styles.news}>
      <Button
        onClick={() => {
          onShow();
          void client.invalidateQueries({ queryKey: auditKeys.all });
        }}
      >
        {countText(count)} new
      </Button>
    </div>
  );
}
