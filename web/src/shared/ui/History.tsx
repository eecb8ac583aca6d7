import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { useRefusal } from '../api/permissions';
import { historyQuery } from '../api/queries/audit';
import type { AuditQuery } from '../api/types';
import { AuditList } from './AuditList';
import { EmptyState } from './EmptyState';
import { Panel } from './Panel';
import { QueryState, Skeleton } from './QueryState';

const RECENT = 20;

/** Who did what to one thing; the page of the audit log has the rest. */
export function History({
  about,
  className,
}: {
  about: Pick<AuditQuery, 'targetType' | 'targetId' | 'fleet'>;
  className?: string | undefined;
}) {
  const refused = useRefusal('audit:read');
  const search = new URLSearchParams();
  for (const [name, value] of Object.entries(about)) search.set(name, String(value));
  return (
    <Panel
      title="History"
      note="newest first"
      actions={!refused && <Link to={`/audit?${search}`}>Open in the audit log</Link>}
      className={className}
      flush
    >
      {refused ? <EmptyState icon="info" title={refused} /> : <Entries about={about} />}
    </Panel>
  );
}

function Entries({ about }: { about: AuditQuery }) {
  const events = useQuery(historyQuery({ ...about, limit: RECENT }));
  return (
    <QueryState query={events} what="the history" skeleton={<Skeleton lines={4} />}>
      {({ items }) =>
        items.length === 0 ? (
          <EmptyState icon="info" title="No activity yet" />
        ) : (
          <AuditList events={items} />
        )
      }
    </QueryState>
  );
}
