import { Link } from 'react-router';
import { countText, percentText } from '../../shared/lib/numbers';
import { Panel } from '../../shared/ui/Panel';
import { type Segment, SplitBar } from '../../shared/ui/SplitBar';
import { Status } from '../../shared/ui/Status';
import styles from './StatusPanel.module.css';

/** All collectors by health, or by sync. */
export function StatusPanel({ title, segments }: { title: string; segments: Segment[] }) {
  const total = segments.reduce((sum, segment) => sum + segment.count, 0);
  return (
    <Panel title={title}>
      <div className={styles.health}>
        <SplitBar segments={segments} label={`${title} of all agents`} legend={false} />
        <ul>
          {segments.map((segment) => (
            <li key={segment.word}>
              <Link to={segment.to ?? '/agents'} className={styles.row}>
                <Status status={segment} variant="quiet" />
                <span className={styles.count}>{countText(segment.count)}</span>
                <span className={styles.percent}>{percentText(segment.count, total)}</span>
              </Link>
            </li>
          ))}
        </ul>
      </div>
    </Panel>
  );
}
