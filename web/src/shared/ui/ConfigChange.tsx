import { Link } from 'react-router';
import type { RolloutChange } from '../api/types';
import { plural } from '../lib/numbers';
import styles from './ConfigChange.module.css';
import { ScrollArea } from './ScrollArea';
import { StepChanges } from './StepChanges';

/** What agents go from and to: steps first, with their generated statements folded. */
export function ConfigChange({
  change,
  open,
  where,
}: {
  change: RolloutChange;
  open: boolean;
  where?: string | undefined;
}) {
  const { fromRef, agents, exampleAgentId, diff, diffLeftOut, steps, foldedDiff } = change;
  const label = `Change ${change.toRef.slice(0, 7)} for ${plural(agents, 'agent')}`;
  const lines = (diff ?? '').replace(/\n$/, '').split('\n');
  const count = (sign: string) => lines.filter((line) => line.startsWith(sign)).length;
  return (
    <details className={styles.change} open={open}>
      <summary>
        <strong>{plural(agents, 'agent')}</strong>
        {where && ` in ${where}`}
        {!fromRef && ': first configuration'}
        {diff !== undefined && !steps && (
          <span className={styles.note}>
            {count('+')} added, {count('-')} removed
          </span>
        )}
      </summary>
      {steps && <StepChanges steps={steps} />}
      {diff === undefined ? (
        <p className={styles.note}>
          {diffLeftOut
            ? 'Not compared, because the changes above are too large.'
            : 'The server no longer has both configurations.'}{' '}
          See <Link to={`/agents/${exampleAgentId}?tab=config`}>an agent's configuration</Link>.
        </p>
      ) : steps ? (
        <>
          {foldedDiff && (
            <DiffLines diff={foldedDiff} label={`${label}, without what is listed above`} />
          )}
          <details className={styles.note}>
            <summary>Generated configuration</summary>
            <DiffLines diff={diff} label={label} />
          </details>
        </>
      ) : (
        <DiffLines diff={diff} label={label} />
      )}
    </details>
  );
}

/** A unified diff, coloured by the sign of each line. */
export function DiffLines({ diff, label }: { diff: string; label: string }) {
  const lines = diff.replace(/\n$/, '').split('\n');
  return (
    <ScrollArea label={label} className={styles.diff}>
      <pre>
        {lines.map((line, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines repeat and never move
          <span key={index} data-sign={line.charAt(0)}>
            {line}
            {'\n'}
          </span>
        ))}
      </pre>
    </ScrollArea>
  );
}
