import type { ReleaseSource } from '../../shared/api/types';
import { Icon } from '../../shared/ui/Icon';
import { Time } from '../../shared/ui/Time';
import styles from './Releases.module.css';

/** Below this share the source soon takes no more requests. */
const SCARCE = 0.1;

/** Where releases come from, since when that fails, and when it is tried again. */
export function SourceLine({ source }: { source: ReleaseSource }) {
  if (!source.enabled) return null;
  const limit = source.rateLimit;
  return (
    <div className={styles.source} data-failing={source.problem ? true : undefined}>
      <Icon name={source.problem ? 'crossCircle' : 'checkCircle'} size={17} />
      <div>
        {source.problem ? (
          <>
            <p>
              <strong>Can't fetch releases:</strong> {source.problem}
            </p>
            <p>
              First failed <Time at={source.failingSince} />.{' '}
              {source.succeededAt && (
                <>
                  The list below was fetched <Time at={source.succeededAt} />.{' '}
                </>
              )}
              Retrying <Time at={source.nextCheckAt} />.
            </p>
          </>
        ) : (
          <p>
            <code>{source.name}</code>, checked <Time at={source.succeededAt} />; next check{' '}
            <Time at={source.nextCheckAt} absent="soon" />
          </p>
        )}
        {limit && limit.remaining < limit.limit * SCARCE && (
          <p>
            Rate limit: {limit.remaining} of {limit.limit} requests left, resets{' '}
            <Time at={limit.resetAt} />.
          </p>
        )}
      </div>
    </div>
  );
}
