import type { ReactNode } from 'react';
import type { AgentDetail, ConfigComparison } from '../../shared/api/types';
import { assertNever } from '../../shared/lib/assertNever';
import { plural } from '../../shared/lib/numbers';
import { proofStatus, type Tone } from '../../shared/lib/status';
import { Icon } from '../../shared/ui/Icon';
import styles from './ComparisonNote.module.css';

/** Paths that are listed; the view below has all of them. */
const LISTED = 5;

/** The result of a comparison in words. */
export function ComparisonNote({ comparison }: { comparison: ConfigComparison }) {
  if (comparison.mode === 'text') {
    return (
      <Note tone="unknown">
        <p>One configuration isn't valid YAML, so they are compared as plain text.</p>
      </Note>
    );
  }
  return <PlannedNote comparison={comparison} />;
}

function Note({ tone, children }: { tone: Tone; children: ReactNode }) {
  const icon = tone === 'ok' ? 'checkCircle' : tone === 'attention' ? 'warning' : 'info';
  return (
    <div className={styles.note} data-tone={tone}>
      <Icon name={icon} />
      <div className={styles.text}>{children}</div>
    </div>
  );
}

/** What the server found out, and what a collector adds by itself. */
export function ProofNote({
  agent,
  comparison,
}: {
  agent: AgentDetail;
  comparison: ConfigComparison;
}) {
  const { result, differences, leftOut } = agent.proof;
  const added = comparison.added;
  const compared = result === 'differs' ? differences.length > 0 : result !== 'unknown';
  // The server knows of these that no collector reports them.
  const unreported = result === 'verified' ? comparison.removed : 0;
  return (
    <Note tone={proofStatus(result).tone}>
      <p className={styles.result}>{proofText(agent, unreported)}</p>
      <Differences differences={differences} />
      {leftOut.length > 0 && (
        <details className={styles.added}>
          <summary>
            {plural(leftOut.length, 'desired value')} {leftOut.length === 1 ? 'is' : 'are'} missing
            from the report. Collectors omit some settings, so this doesn't count as a difference.
          </summary>
          <ul className={styles.paths}>
            {leftOut.map((path) => (
              <li key={path}>
                <code>{path}</code>
              </li>
            ))}
          </ul>
        </details>
      )}
      {unreported > 0 && (
        <p className={styles.added}>
          {plural(unreported, 'desired value')} {unreported === 1 ? 'is' : 'are'} marked with a
          minus. Collectors never report some settings, such as <code>hostmetrics</code> scrapers,
          so these don't count as differences.
        </p>
      )}
      {compared && added > 0 && (
        <p className={styles.added}>
          The collector reports {plural(added, 'more value')}: its defaults, the <code>opamp</code>{' '}
          extension and the supervisor's telemetry settings. These are marked with a dot and don't
          count as differences. <code>[REDACTED:…]</code> marks a value hidden by the server.
        </p>
      )}
    </Note>
  );
}

function proofText({ agent, proof }: AgentDetail, unreported: number): string {
  const { remoteConfig, assignment } = agent;
  switch (proof.result) {
    case 'verified':
      return unreported > 0
        ? 'In sync: all reportable values match.'
        : 'In sync: all values match.';
    case 'left_out':
      return 'All reported values match the desired configuration.';
    case 'differs': {
      const count = proof.differences.length;
      if (count === 0) return 'The agent keeps its configuration after a restore.';
      return `${plural(count, 'value')} ${count === 1 ? 'differs' : 'differ'} from the desired configuration.`;
    }
    case 'unknown':
      if (proof.reason) return `Not verified: ${proof.reason}. This doesn't fail a rollout.`;
      return remoteConfig.status === 'applied' &&
        remoteConfig.lastHash === assignment.desiredConfigHash
        ? "The server couldn't compare the report with the desired configuration."
        : "Not compared: the agent hasn't confirmed the desired configuration.";
    default:
      return assertNever(proof.result);
  }
}

function PlannedNote({ comparison }: { comparison: ConfigComparison }) {
  const { changed, removed, added, changes } = comparison;
  const parts = [
    changed > 0 && `${plural(changed, 'value')} changed`,
    removed > 0 && `${plural(removed, 'value')} removed`,
    added > 0 && `${plural(added, 'value')} added`,
  ].filter(Boolean);
  return (
    <Note tone="unknown">
      <p className={styles.result}>
        {parts.length > 0 ? `${parts.join(', ')}.` : 'No value changes.'}
      </p>
      <Differences
        differences={changes.map(({ path, from, to }) => ({ path, offered: from, reported: to }))}
        total={changed}
      />
    </Note>
  );
}

function Differences({
  differences,
  total = differences.length,
}: {
  differences: readonly { path: string; offered: string; reported: string }[];
  total?: number;
}) {
  if (differences.length === 0) return null;
  return (
    <ul className={styles.list}>
      {differences.slice(0, LISTED).map((difference) => (
        <li key={`${difference.path} ${difference.offered}`}>
          <code>{difference.path}</code>
          <span>
            {difference.offered || 'not set'} → {difference.reported || 'missing'}
          </span>
        </li>
      ))}
      {total > LISTED && <li>and {total - LISTED} more</li>}
    </ul>
  );
}
