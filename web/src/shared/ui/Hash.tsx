import { shortRevision } from '../lib/gitops';
import { CopyButton } from './CopyButton';
import styles from './Hash.module.css';

/** The shortest ID that `myrctl` accepts. */
const ID_LENGTH = 8;

/**
 * Seven characters of a hash, all of it on hover and in the clipboard. Ids begin with the time in
 * which they were made, which many share, so of them the end is shown.
 */
export function Hash({
  value,
  what,
  copy = true,
  end = false,
}: {
  value: string;
  what: string;
  copy?: boolean;
  end?: boolean;
}) {
  return (
    <span className={styles.hash}>
      <code title={value}>{end ? value.slice(-ID_LENGTH) : shortRevision(value)}</code>
      {copy && <CopyButton text={value} label={`Copy ${what}`} />}
    </span>
  );
}
