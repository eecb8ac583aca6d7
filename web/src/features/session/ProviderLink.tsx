import { serverUrl } from '../../shared/lib/base';
import { Icon } from '../../shared/ui/Icon';
import styles from './SignIn.module.css';

/** The way to the identity provider and back to `back`, a place inside the application. */
export function ProviderLink({
  name,
  available,
  back,
  newTab,
  refused,
}: {
  name: string;
  available: boolean;
  back: string;
  /** So that this page stays as it is. */
  newTab: boolean;
  /** Whom the provider knows may not come in: it has to ask for somebody else. */
  refused: boolean;
}) {
  const redirect = encodeURIComponent(serverUrl(back.slice(1)));
  return (
    <>
      {!available && (
        <p className={styles.notice} role="status">
          <Icon name="warning" />
          <span>
            The server can't reach {name}, so signing in may fail. Existing sessions aren't
            affected.
          </span>
        </p>
      )}
      <a
        className={styles.provider}
        href={serverUrl(`api/v1/auth/login?redirect=${redirect}${refused ? '&anew=true' : ''}`)}
        {...(newTab && { target: '_blank', rel: 'noopener' })}
      >
        {refused ? `Use a different ${name} account` : `Continue with ${name}`}
      </a>
    </>
  );
}
