import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { VolumeList, VolumeRow } from '../../shared/api/types';
import { coverageText, NOT_MEASURED, sizeText } from '../../shared/flow/bytes';
import { countText } from '../../shared/lib/numbers';
import { Panel } from '../../shared/ui/Panel';
import { ScrollArea } from '../../shared/ui/ScrollArea';
import table from '../../shared/ui/table.module.css';
import styles from './Volume.module.css';

type Subject = 'Fleet' | 'Destination' | 'Source' | 'Host';

/** One ranked table. `children` says how to measure more, and shows while a row misses agents. */
export function Ranking({
  subject,
  list: { total, items },
  range,
  children,
}: {
  subject: Subject;
  list: VolumeList;
  range: string;
  children?: ReactNode;
}) {
  if (total === 0) return null;
  const largest = Math.max(1, ...items.map((row) => row.meanBytesPerDay ?? 0));
  return (
    <Panel
      title={`${subject}s`}
      note={total > items.length && `top ${items.length} of ${countText(total)}`}
      flush
    >
      <ScrollArea label={`${subject}s by volume`}>
        <table className={`${table.table} ${styles.table}`}>
          <thead>
            <tr>
              <th scope="col">{subject}</th>
              <th scope="col" className={table.number}>
                Per day, last {range}
              </th>
              <th scope="col" className={table.number}>
                Growth
              </th>
              <th scope="col" className={table.number}>
                Per day, now
              </th>
              <th scope="col" className={table.number}>
                Measured on
              </th>
            </tr>
          </thead>
          <tbody>
            {items.map((row) => (
              <tr key={`${row.fleet} ${row.agentId ?? row.name}`}>
                <th scope="row">
                  <Name subject={subject} row={row} />
                  <span
                    className={styles.bar}
                    style={{ width: `${(100 * (row.meanBytesPerDay ?? 0)) / largest}%` }}
                  />
                </th>
                <Size bytes={row.meanBytesPerDay} />
                <td className={table.number}>{growthText(row)}</td>
                <Size bytes={row.currentBytesPerDay} />
                <td className={table.number}>{coverageText(row)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </ScrollArea>
      {children && items.some((row) => row.unmeasuredAgents > 0) && (
        <p className={styles.hint}>{children}</p>
      )}
    </Panel>
  );
}

function Name({ subject, row }: { subject: Subject; row: VolumeRow }) {
  const fleet = encodeURIComponent(row.fleet);
  if (subject === 'Fleet') {
    return row.fleet ? <Link to={`/volume?fleet=${fleet}`}>{row.fleet}</Link> : '(no fleet)';
  }
  const selected = encodeURIComponent(
    `${subject === 'Source' ? 'receiver' : 'exporter'}/${row.name}`,
  );
  const to = row.agentId ? `/agents/${row.agentId}` : `/fleets/${fleet}?component=${selected}`;
  return (
    <>
      {row.agentId || row.fleet ? <Link to={to}>{row.name || row.agentId}</Link> : row.name}
      <div className={styles.fleet}>{row.fleet ? `in ${row.fleet}` : 'without a fleet'}</div>
    </>
  );
}

function Size({ bytes }: { bytes: number | undefined }) {
  return (
    <td className={table.number}>
      {bytes === undefined ? <span className={styles.muted}>{NOT_MEASURED}</span> : sizeText(bytes)}
    </td>
  );
}

function growthText({ meanBytesPerDay: mean, previousBytesPerDay: previous }: VolumeRow): string {
  if (mean === undefined || previous === undefined) return '–';
  const size = Math.abs(mean - previous);
  if (size === 0) return 'none';
  const sign = mean < previous ? '−' : '+';
  const share =
    previous === 0 ? 'new' : `${sign}${countText(Math.round((100 * size) / previous))} %`;
  return `${sign}${sizeText(size)} (${share})`;
}
