import type { ReactNode } from 'react';
import { classNames } from '../../shared/lib/classNames';
import type { Headline } from '../../shared/lib/rollouts';
import { Countdown } from '../../shared/ui/Countdown';
import { Icon } from '../../shared/ui/Icon';
import { Linked } from '../../shared/ui/Linked';
import { toneIcon } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import styles from './HeadlinePanel.module.css';

/** Where it stands, until when, what comes next; below it what the person can do. */
export function HeadlinePanel({
  headline,
  facts,
  chart,
  children,
}: {
  headline: Headline;
  /** Paragraphs below the title. */
  facts?: ReactNode;
  /** Takes the place of the time. */
  chart?: ReactNode;
  children: ReactNode;
}) {
  return (
    <section
      className={classNames(styles.panel, Boolean(chart) && styles.withChart)}
      data-tone={headline.tone}
      aria-label="State"
    >
      <Icon name={toneIcon(headline.tone)} size={20} className={styles.icon} />
      <div className={styles.text}>
        <p className={styles.title}>
          {headline.toMerge ? <Linked text={headline.text} /> : headline.text}
        </p>
        {headline.error && (
          <p>
            Most common error: <code className={styles.error}>{headline.error}</code>
          </p>
        )}
        {headline.results && <p>{headline.results}</p>}
        {headline.verdict && <p>{headline.verdict}</p>}
        {facts}
        {headline.detail && <p>{headline.detail}</p>}
      </div>
      {!chart && (
        <div className={styles.time}>
          {headline.until && (
            <p className={styles.countdown}>
              <Countdown until={headline.until} />
            </p>
          )}
          {headline.since && (
            <p>
              <Time at={headline.since} />
            </p>
          )}
        </div>
      )}
      <div className={styles.actions}>{children}</div>
      {chart && <div className={styles.chart}>{chart}</div>}
    </section>
  );
}
