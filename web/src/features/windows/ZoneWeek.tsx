import type { ZoneWindows } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import { sentence } from '../../shared/lib/sentence';
import { Icon } from '../../shared/ui/Icon';
import { dayName, zoneTime } from './times';
import styles from './WindowsPage.module.css';

type Span = ZoneWindows['spans'][number];

/** Seven days of one time zone as a strip, what would happen at a time, and the times in words. */
export function ZoneWeek({
  zone,
  from,
  to,
  at,
}: {
  zone: ZoneWindows;
  from: number;
  to: number;
  at: number;
}) {
  const share = (time: number) => `${(100 * (time - from)) / (to - from)}%`;
  const place = ({ from: begin, to: end }: Span) => ({
    left: share(Date.parse(begin)),
    width: `${(100 * (Date.parse(end) - Date.parse(begin))) / (to - from)}%`,
  });
  return (
    <li>
      <p className={styles.answer} data-open={zone.mayStart || undefined}>
        <Icon name={zone.mayStart ? 'checkCircle' : 'lock'} size={14} />
        <strong>{zone.timezone}</strong>
        <span>{answerOf(zone, at)}</span>
      </p>
      <div className={styles.strip} role="img" aria-label={`${zone.timezone}, seven days`}>
        {zone.spans.map((span) => (
          <span
            key={span.from}
            className={span.freeze ? styles.frozen : styles.open}
            style={place(span)}
            title={span.freeze ? `frozen: ${span.freeze}` : 'open'}
          />
        ))}
        {zone.days.map((day) => (
          <span key={day} className={styles.midnight} style={{ left: share(Date.parse(day)) }}>
            {dayName(day, zone.timezone)}
          </span>
        ))}
        {at >= from && at <= to && <span className={styles.at} style={{ left: share(at) }} />}
      </div>
      <details className={styles.words}>
        <summary>As a list</summary>
        <ul>
          {zone.spans.length === 0 && <li>No windows open in these seven days.</li>}
          {zone.spans.map((span) => (
            <li key={span.from}>
              {zoneTime(span.from, zone.timezone)} to {zoneTime(span.to, zone.timezone)}:{' '}
              {span.freeze ? `frozen, ${span.freeze}` : 'open'}
            </li>
          ))}
        </ul>
      </details>
    </li>
  );
}

function answerOf(zone: ZoneWindows, at: number): string {
  const clock = zoneTime(new Date(at).toISOString(), zone.timezone);
  const who =
    zone.waiting > 0
      ? `${zone.waiting} of ${plural(zone.agents, 'agent')} waiting for a change`
      : `${plural(zone.agents, 'agent')}, none waiting for a change`;
  if (zone.mayStart) return `${clock}: open. ${who}.`;
  const next = zone.next ? ` Opens ${zoneTime(zone.next, zone.timezone)}.` : '';
  return `${clock}: ${sentence(zone.obstacle ?? 'closed')}.${next} ${who}.`;
}
