import type { GitRevert } from '../api/types';
import { Command } from '../history/Command';
import { sentence } from '../lib/sentence';
import styles from '../ui/Revert.module.css';

/** What a `git revert` undoes and which fleets it changes, before the command. */
export function GitRevertAdvice({
  revert: { text, warnings, command },
  title,
}: {
  revert: GitRevert;
  title: string;
}) {
  return (
    <div className={styles.outcome}>
      <h3>{title}</h3>
      <p>{[text, ...warnings].map(sentence).join('. ')}.</p>
      {command && <Command text={command} />}
    </div>
  );
}
