import { useQuery } from '@tanstack/react-query';
import { rolloutTimelineQuery } from '../../shared/api/queries/rollouts';
import type { Rollout, RolloutEvent } from '../../shared/api/types';
import { sentence } from '../../shared/lib/sentence';
import { severityTone } from '../../shared/lib/status';
import { EmptyState } from '../../shared/ui/EmptyState';
import { Icon } from '../../shared/ui/Icon';
import { Linked } from '../../shared/ui/Linked';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { ScrollArea } from '../../shared/ui/ScrollArea';
import { toneIcon } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import { Lanes } from './Lanes';
import styles from './TimelinePanel.module.css';

/** @param collapsed whether the events are hidden at first, because they repeat the verdict */
export function TimelinePanel({ rollout, collapsed }: { rollout: Rollout; collapsed: boolean }) {
  const events = useQuery(rolloutTimelineQuery(rollout.id));
  return (
    <Panel title="Timeline" note="newest first" flush>
      <Lanes rollout={rollout} />
      <QueryState query={events} what="the timeline" skeleton={<Skeleton lines={4} />}>
        {({ items }) =>
          items.length === 0 ? (
            <EmptyState icon="progress" title="No events yet" />
          ) : (
            <details open={!collapsed}>
              <summary className={styles.summary}>Events</summary>
              <ScrollArea label="Rollout events" className={styles.area}>
                <ol className={styles.events}>
                  {items.map((event) => (
                    <Event key={event.id} event={event} />
                  ))}
                </ol>
              </ScrollArea>
            </details>
          )
        }
      </QueryState>
    </Panel>
  );
}

function Event({ event }: { event: RolloutEvent }) {
  const tone = severityTone(event.severity);
  return (
    <li data-tone={tone}>
      <Icon name={event.severity === 'info' ? 'info' : toneIcon(tone)} size={15} />
      <div>
        <p>
          {event.type === 'merge_awaited' ? (
            <Linked text={sentence(event.message)} />
          ) : event.agentId ? (
            event.message
          ) : (
            sentence(event.message)
          )}
        </p>
        <p className={styles.about}>
          <Time at={event.time} />
          {event.actor !== 'system' && ` · ${event.actorName ?? event.actor}`}
        </p>
      </div>
    </li>
  );
}
