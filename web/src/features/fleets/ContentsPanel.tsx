import { useQuery } from '@tanstack/react-query';
import { fleetFlowQuery } from '../../shared/api/queries/flow';
import { amountText, rateText } from '../../shared/flow/text';
import { Panel } from '../../shared/ui/Panel';
import styles from './FleetPage.module.css';

/** The shares that `selfTelemetry.contents` counts. Absent while no record is sampled. */
export function ContentsPanel({ fleet }: { fleet: string }) {
  const contents = useQuery(fleetFlowQuery(fleet)).data?.contents;
  if (!contents) return null;
  return (
    <Panel
      title="Log contents"
      note={`estimated from about ${amountText(contents.sampledRecords)} sampled records of the last 15 minutes`}
      className={styles.wide}
    >
      <dl className={styles.shares}>
        {contents.shares.map(({ check, text, share, perSecond }) => (
          <div key={check}>
            <dt>{text}</dt>
            <dd>
              <strong>{amountText(100 * share)} %</strong> {share > 0 && rateText(perSecond)}
            </dd>
          </div>
        ))}
      </dl>
    </Panel>
  );
}
