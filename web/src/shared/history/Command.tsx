import { CopyButton } from '../ui/CopyButton';
import styles from './History.module.css';

export function Command({ text }: { text: string }) {
  return (
    <p className={styles.command}>
      <code>{text}</code>
      <CopyButton text={text} label="Copy the command" />
    </p>
  );
}
