import type { MaskingChange } from '../api/types';
import styles from './MaskingChanges.module.css';

const OF_CHANGE = {
  lost: 'Loses masking, so data may be exported unmasked',
  altered: 'Alters masking; check that it does not mask less',
  gained: 'Gains masking',
};

type Props = { changes?: readonly MaskingChange[] | undefined };

/** The masking that a change loses, alters and gains. A gain is never shown as a warning. */
export function MaskingChanges({ changes }: Props) {
  return <Groups titles={OF_CHANGE} changes={changes} />;
}

/** The masking that a pinned, rolled-back or held fleet lacks. */
export function MissingMasking({ fleet, changes }: Props & { fleet?: string }) {
  const name = fleet ? `Fleet ${fleet}` : 'It';
  const titles = {
    lost: `${name} lacks masking that Git has, so data may be exported unmasked`,
    altered: `${name} masks differently than Git says`,
  };
  return <Groups titles={titles} changes={changes} />;
}

function Groups({ titles, changes = [] }: Props & { titles: Record<string, string> }) {
  return Object.entries(titles).map(([kind, title]) => {
    const messages = new Set(
      changes.filter((each) => each.kind === kind).map((each) => each.message),
    );
    return (
      messages.size > 0 && (
        <div key={kind} className={styles.changes} data-kind={kind}>
          <strong>{title}</strong>
          <ul>
            {[...messages].map((message) => (
              <li key={message}>{message}</li>
            ))}
          </ul>
        </div>
      )
    );
  });
}

/** The warnings of a plan without those that `MaskingChanges` shows. */
export function withoutMasking(
  warnings: readonly string[],
  changes: readonly MaskingChange[] = [],
): string[] {
  return warnings.filter((text) => !changes.some(({ message }) => text.startsWith(message)));
}
