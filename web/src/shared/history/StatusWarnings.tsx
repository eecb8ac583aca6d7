import type { RevisionStatus } from '../api/types';
import { sentence } from '../lib/sentence';
import styles from '../ui/Revert.module.css';

/** What a status does not cover. A restore hold has its own banner on every page. */
export function StatusWarnings({ status }: { status: RevisionStatus | undefined }) {
  return status?.warnings?.map(
    ({ code, text, details }) =>
      code !== 'restore_hold' && (
        <p key={text} className={styles.warning}>
          {sentence(text)}.{' '}
          {details.map((each) => `${code === 'config_differs' ? each : sentence(each)}.`).join(' ')}
        </p>
      ),
  );
}
