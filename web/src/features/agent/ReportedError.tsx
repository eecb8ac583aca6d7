import { LongText } from '../../shared/ui/LongText';
import styles from './ReportedError.module.css';

/** What the supervisor writes between its message and the crash log snippet. */
const LOG_TAIL = '\nCollector log tail:\n';

/** An agent's error message, with the collector's log collapsed below it. */
export function ReportedError({ text }: { text: string }) {
  const at = text.indexOf(LOG_TAIL);
  if (at < 0) return <LongText text={text} />;
  return (
    <>
      <LongText text={text.slice(0, at)} />
      <Collapsed label="Collector log" text={text.slice(at + LOG_TAIL.length)} />
    </>
  );
}

/** Text of several lines that opens scrolled to its end, where a collector writes the reason. */
export function Collapsed({ label, text }: { label: string; text: string }) {
  return (
    <details className={styles.details}>
      <summary>{label}</summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard has to scroll it */}
      <div className={styles.scroll} tabIndex={0}>
        <pre className={styles.log}>{text}</pre>
      </div>
    </details>
  );
}
