import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { post } from '../../shared/api/client';
import { useRefusal } from '../../shared/api/permissions';
import { asApiError } from '../../shared/api/problem';
import { channelsQuery } from '../../shared/api/queries/notifications';
import type { ChannelInfo } from '../../shared/api/types';
import { announceNow } from '../../shared/lib/announce';
import { Button } from '../../shared/ui/Button';
import { EmptyState } from '../../shared/ui/EmptyState';
import { ErrorNotice } from '../../shared/ui/ErrorNotice';
import { HistoryButton } from '../../shared/ui/History';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { Status } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import styles from './NotificationsPage.module.css';

const TYPES: Record<ChannelInfo['type'], string> = {
  webhook: 'Webhook',
  teams: 'Microsoft Teams',
  slack: 'Slack',
};

/** Who is told of events outside of the browser, and whether that works. */
export default function NotificationsPage() {
  const channels = useQuery(channelsQuery);
  return (
    <>
      <PageHeader title="Notifications" note="channels from the server configuration" />
      <QueryState query={channels} what="the channels" skeleton={<Skeleton lines={4} />}>
        {({ items }) =>
          items.length === 0 ? (
            <EmptyState icon="info" title="No notification channels">
              Add one under <code>notifications.channels</code> in the server configuration.
            </EmptyState>
          ) : (
            <Panel title="Channels" flush>
              <ul>
                {items.map((channel) => (
                  <Channel key={channel.name} channel={channel} />
                ))}
              </ul>
            </Panel>
          )
        }
      </QueryState>
    </>
  );
}

function Channel({ channel }: { channel: ChannelInfo }) {
  const refused = useRefusal('notifications:test');
  const client = useQueryClient();
  const test = useMutation({
    mutationFn: () =>
      post('/notifications/channels/{name}/actions/test', undefined, {
        path: { name: channel.name },
      }),
    onSuccess: () => announceNow('Test message delivered'),
    onSettled: () => client.invalidateQueries({ queryKey: channelsQuery.queryKey }),
  });
  return (
    <li className={styles.channel}>
      <div>
        <strong>{channel.name}</strong>
        <p className={styles.quiet}>
          {TYPES[channel.type]} at {channel.target}
          {channel.signed && ', signed'}
        </p>
        <p className={styles.quiet}>
          {channel.events.length === 0 ? 'all events' : channel.events.join(', ')}
          {channel.minSeverity !== 'info' && `, ${channel.minSeverity} and above`}
        </p>
      </div>
      <div>
        <LastResult channel={channel} />
      </div>
      <div className={styles.action}>
        <Button
          refused={refused}
          pending={test.isPending}
          aria-label={`Send a test to ${channel.name}`}
          onClick={() => test.mutate()}
        >
          Send a test
        </Button>
        <HistoryButton
          name={channel.name}
          about={{ targetType: 'channel', targetId: channel.name }}
        />
        {test.isSuccess && (
          <span className={styles.quiet} role="status">
            {test.data?.message ?? 'delivered'}
          </span>
        )}
        {test.isError && <ErrorNotice error={asApiError(test.error)} />}
      </div>
    </li>
  );
}

function LastResult({ channel }: { channel: ChannelInfo }) {
  if (!channel.lastEvent) {
    return <Status status={{ tone: 'unknown', word: 'Nothing sent yet' }} />;
  }
  if (channel.problem) {
    return (
      <>
        <Status status={{ tone: 'failed', word: 'Failing' }} />
        <p className={styles.quiet}>
          first failed <Time at={channel.failingSince} />: {channel.problem}
        </p>
      </>
    );
  }
  return (
    <>
      <Status status={{ tone: 'ok', word: 'Working' }} />
      <p className={styles.quiet}>
        {channel.lastEvent} <Time at={channel.lastAt} />
      </p>
    </>
  );
}
