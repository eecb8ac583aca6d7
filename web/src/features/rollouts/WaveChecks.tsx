import type { WaveCheck } from '../../shared/api/types';
import { useSeconds } from '../../shared/lib/clock';
import { plural } from '../../shared/lib/numbers';
import { Icon } from '../../shared/ui/Icon';
import { ScrollArea } from '../../shared/ui/ScrollArea';
import { Status } from '../../shared/ui/Status';
import { AbsoluteTime } from '../../shared/ui/Time';
import table from '../../shared/ui/table.module.css';
import { CheckChart } from './CheckChart';
import { checkStatus, checkText, exactNumber, VERDICTS, worstFirst } from './checks';
import styles from './WaveChecks.module.css';

/** What telemetry has to look like before the next wave begins, and what it looked like. */
export function WaveChecks({ wave, checks }: { wave: string; checks: readonly WaveCheck[] }) {
  if (checks.every((check) => check.state === 'pending' && check.samples.length === 0)) {
    return (
      <p className={styles.pending}>
        <Icon name="progress" size={13} />
        <span>then checks: {checks.map((check) => check.name).join(', ')}</span>
      </p>
    );
  }
  if (checks.every((check) => checkStatus(check).tone === 'ok')) {
    return (
      <details className={styles.passed}>
        <summary>{plural(checks.length, 'check')} passed</summary>
        <Checks wave={wave} checks={checks} />
      </details>
    );
  }
  return <Checks wave={wave} checks={checks} />;
}

function Checks({ wave, checks }: { wave: string; checks: readonly WaveCheck[] }) {
  return (
    <ul className={styles.checks} aria-label={`Checks for wave ${wave}`}>
      {worstFirst(checks).map((check) => (
        <li key={check.name} data-state={check.state}>
          <div className={styles.head}>
            <h4>{check.name}</h4>
            <Status status={checkStatus(check)} variant="quiet" />
          </div>
          {check.state === 'checking' ? <Progress check={check} /> : <p>{checkText(check, 0)}</p>}
          {check.samples.length > 0 && (
            <>
              <CheckChart check={check} />
              <Measured check={check} />
            </>
          )}
        </li>
      ))}
    </ul>
  );
}

function Progress({ check }: { check: WaveCheck }) {
  return <p>{checkText(check, useSeconds())}</p>;
}

/** The numbers of the chart, and where they are from. */
function Measured({ check: { name, condition, query, of, samples } }: { check: WaveCheck }) {
  const hasRatio = of === 'ratio';
  return (
    <details className={styles.measured}>
      <summary>Values</summary>
      <p>
        Passes when <code>{condition}</code>
      </p>
      {query && <pre className={styles.query}>{query}</pre>}
      <ScrollArea label={`Values of ${name}`} className={styles.values}>
        <table className={table.table}>
          <thead>
            <tr>
              <th scope="col">Time</th>
              <th scope="col">Value</th>
              {hasRatio && <th scope="col">Ratio</th>}
              <th scope="col">Result</th>
            </tr>
          </thead>
          <tbody>
            {samples.toReversed().map(({ at, value, ratio, verdict, text }) => (
              <tr key={at}>
                <td>
                  <AbsoluteTime at={at} />
                </td>
                <td>{value === undefined ? '–' : exactNumber(value)}</td>
                {hasRatio && <td>{ratio === undefined ? '–' : exactNumber(ratio)}</td>}
                <td title={text}>
                  <Status status={VERDICTS[verdict]} variant="quiet" />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </ScrollArea>
    </details>
  );
}
