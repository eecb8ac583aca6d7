import type { AnalysisFinding, Rollout } from '../../shared/api/types';
import { hostsText } from '../../shared/lib/numbers';
import { waveLabel } from '../../shared/lib/rollouts';
import type { StatusWord } from '../../shared/lib/status';
import { Panel } from '../../shared/ui/Panel';
import { Status } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import { AcceptFindingButton } from './AcceptFinding';
import { CheckChart } from './CheckChart';
import { FindingChart } from './FindingChart';
import styles from './FindingsPanel.module.css';
import { findingText, leadingFinding } from './verdict';

const SEVERITIES: Record<AnalysisFinding['severity'], StatusWord> = {
  fail: { tone: 'failed', word: 'Failure' },
  pause: { tone: 'attention', word: 'May be intended' },
  regression: { tone: 'failed', word: 'Regression' },
};

type Props = { rollout: Rollout; finding: AnalysisFinding };

/** What the headline leaves out: further findings, accepted ones, and what is unproven. */
export function FindingsPanel({ rollout }: { rollout: Rollout }) {
  const leading = leadingFinding(rollout);
  const findings = (rollout.analysis?.findings ?? []).filter((each) => each !== leading);
  // While agents are being changed, a part may only be waiting for its first report.
  const unproven =
    rollout.analysis?.result === 'pending' || rollout.analysis?.onlyIdle
      ? []
      : (rollout.analysis?.unproven ?? []);
  if (findings.length + unproven.length === 0) return null;
  return (
    <Panel title={leading ? 'Other findings' : 'Findings'} flush>
      <ul className={styles.findings}>
        {findings.map((finding) =>
          finding.acceptedAt ? (
            <li key={`accepted ${finding.id}`} className={styles.accepted}>
              <p>
                Accepted by {finding.acceptedByName ?? finding.acceptedBy}{' '}
                <Time at={finding.acceptedAt} />: {finding.text}
              </p>
            </li>
          ) : repeats(finding, [...(leading ? [leading] : []), ...findings]) ? (
            <li key={`${finding.wave} ${finding.id}`}>
              <details>
                <summary>{findingText(finding)}</summary>
                <FindingExtent rollout={rollout} finding={finding} />
                <FindingChart finding={finding} />
              </details>
            </li>
          ) : (
            <OpenFinding
              key={`${finding.wave} ${finding.id}`}
              rollout={rollout}
              finding={finding}
            />
          ),
        )}
        {unproven.length > 0 && (
          <li>
            <div className={styles.text}>
              <Status status={{ tone: 'unknown', word: 'Unproven' }} />
              {unproven.map((part) => (
                <p key={part}>{part}</p>
              ))}
            </div>
          </li>
        )}
      </ul>
    </Panel>
  );
}

/** One error of a component fails each of its signals. A pause needs its own decision. */
function repeats(finding: AnalysisFinding, shown: AnalysisFinding[]) {
  const first = shown.find(
    ({ code, severity, componentKind, component }) =>
      code === finding.code &&
      severity === finding.severity &&
      componentKind === finding.componentKind &&
      component === finding.component,
  );
  return finding.severity !== 'pause' && first?.signal !== finding.signal;
}

function OpenFinding({ rollout, finding }: Props) {
  return (
    <li>
      <div className={styles.text}>
        <Status status={SEVERITIES[finding.severity]} />
        <strong>{findingText(finding)}</strong>
        <FindingExtent rollout={rollout} finding={finding} />
        {finding.severity === 'pause' && !rollout.finishedAt && (
          <AcceptFindingButton rollout={rollout} finding={finding} />
        )}
      </div>
      {chartOf(rollout, finding)}
    </li>
  );
}

/** A failed wave check has its samples in the wave, and any other finding has its own series. */
export function chartOf({ waves }: Rollout, finding: AnalysisFinding) {
  const check = waves[finding.wave]?.checks?.find(
    ({ name }) => finding.id === `check_failed:${name}`,
  );
  if (check) return <CheckChart check={check} />;
  return finding.series.length > 0 && <FindingChart finding={finding} />;
}

/** Where and since when. Failing senders and regressions belong to no wave. */
export function FindingExtent({ rollout, finding }: Props) {
  if (finding.code === 'pipeline_changed' && rollout.counts.pending === rollout.counts.total)
    return <p>Found in the configuration for {hostsText(finding)}</p>;
  const wave =
    finding.code === 'senders_failing' || finding.severity === 'regression'
      ? undefined
      : rollout.waves[finding.wave];
  return (
    <p>
      First seen <Time at={finding.since} />
      {finding.hosts.length > 0 && (
        <>
          {' on '}
          <strong>{hostsText(finding)}</strong>
        </>
      )}
      {wave &&
        (finding.hosts.length > 0 || finding.code === 'check_failed') &&
        ` in wave ${waveLabel(wave)}`}
    </p>
  );
}
