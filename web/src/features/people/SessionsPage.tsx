import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { remove } from '../../shared/api/client';
import { useCan } from '../../shared/api/permissions';
import { asApiError } from '../../shared/api/problem';
import { peopleKeys, sessionsQuery } from '../../shared/api/queries/people';
import type { Session } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import { Button } from '../../shared/ui/Button';
import { ErrorNotice } from '../../shared/ui/ErrorNotice';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { Time } from '../../shared/ui/Time';
import { browserName } from './browserName';
import styles from './People.module.css';
import { PeopleTabs } from './PeopleTabs';

/** Who is signed in from where: everybody for administrators, oneself for the others. */
export default function SessionsPage() {
  const sessions = useQuery(sessionsQuery);
  const manages = useCan('users:manage');
  return (
    <>
      <PageHeader
        title="Sessions"
        note={
          sessions.data
            ? `${plural(sessions.data.items.length, 'session')}${manages ? '' : ' of yours'}`
            : ' '
        }
      />
      <PeopleTabs current="sessions" />
      <Panel title={manages ? 'Active sessions' : 'Your sessions'} flush>
        <QueryState query={sessions} what="the sessions" skeleton={<Skeleton lines={5} />}>
          {({ items }) => (
            <ul className={styles.rows}>
              {items.map((session) => (
                <Row key={session.id} session={session} named={manages} />
              ))}
            </ul>
          )}
        </QueryState>
      </Panel>
    </>
  );
}

function Row({ session, named }: { session: Session; named: boolean }) {
  const client = useQueryClient();
  const end = useMutation({
    mutationFn: () => remove('/sessions/{id}', { path: { id: session.id } }),
    onSuccess: () => client.invalidateQueries({ queryKey: peopleKeys.all }),
  });
  const browser = browserName(session.userAgent);
  return (
    <li className={styles.row}>
      <div className={styles.main}>
        <strong title={session.userAgent}>{named ? session.userName : browser}</strong>
        <span>
          {named && `${browser}, `}
          {session.clientAddress}
        </span>
      </div>
      <div className={styles.facts}>
        <span>
          last active <Time at={session.lastUsedAt} />
        </span>
        <span>
          signed in <Time at={session.createdAt} />
        </span>
      </div>
      <div className={styles.actions}>
        {session.current ? (
          <span className={styles.mark}>This browser</span>
        ) : (
          <Button
            icon="logOut"
            pending={end.isPending}
            aria-label={`Sign out ${session.userName}, ${browser}, ${session.clientAddress}`}
            onClick={() => end.mutate()}
          >
            Sign out
          </Button>
        )}
      </div>
      {end.isError && <ErrorNotice error={asApiError(end.error)} />}
    </li>
  );
}
