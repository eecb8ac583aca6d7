import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { asApiError } from '../../shared/api/problem';
import { authConfigQuery } from '../../shared/api/queries/session';
import type { AuthConfig, Me } from '../../shared/api/types';
import { Button } from '../../shared/ui/Button';
import { ErrorNotice } from '../../shared/ui/ErrorNotice';
import { FormProblem } from './FormProblem';
import { PasswordForm } from './PasswordForm';
import { ProviderLink } from './ProviderLink';
import styles from './SignIn.module.css';
import { TokenForm } from './TokenForm';

type Way = 'dev' | 'bootstrap' | 'token';

const LABELS: Record<Way, string> = {
  dev: 'Use a development account',
  bootstrap: 'Use the administrator password',
  token: 'Use a one-time token',
};

function waysOf(config: AuthConfig): Way[] {
  const ways: Way[] = [];
  if (config.devLoginEnabled) ways.push('dev');
  if (config.bootstrapPasswordEnabled) ways.push('bootstrap');
  if (config.bootstrapTokenEnabled) ways.push('token');
  return ways;
}

/**
 * Every way to sign in that the server offers: the identity provider, or else the first form, and
 * the others a click away.
 */
export function SignIn({
  back,
  newTab = false,
  refused = false,
  onSignedIn,
}: {
  /** Where the identity provider leads to in the end, a place inside the application. */
  back: string;
  newTab?: boolean;
  /** The provider has just sent somebody who may not come in. */
  refused?: boolean;
  onSignedIn: (me: Me) => void;
}) {
  const config = useQuery(authConfigQuery);
  const [chosen, setChosen] = useState<Way>();
  if (config.isError) {
    return <ErrorNotice error={asApiError(config.error)} onRetry={() => void config.refetch()} />;
  }
  if (!config.data) return null;
  const ways = waysOf(config.data);
  const { oidcEnabled, oidcDisplayName = 'SSO', oidcAvailable = true } = config.data;
  const way = chosen ?? (oidcEnabled ? undefined : ways[0]);
  if (!way && !oidcEnabled) {
    return (
      <FormProblem text="No sign-in method is available. If the one-time token has been used, replace it in auth.bootstrapAdmin.tokenFile. Otherwise, see the auth section of the server configuration." />
    );
  }
  return (
    <>
      {oidcEnabled && (
        <ProviderLink
          name={oidcDisplayName}
          available={oidcAvailable}
          back={back}
          newTab={newTab}
          refused={refused}
        />
      )}
      {oidcEnabled && way && <p className={styles.or}>or</p>}
      {way === 'token' && <TokenForm onSignedIn={onSignedIn} />}
      {way && way !== 'token' && (
        <PasswordForm key={way} path={`/auth/${way}-login`} onSignedIn={onSignedIn} />
      )}
      {ways.some((other) => other !== way) && (
        <div className={styles.others}>
          {ways
            .filter((other) => other !== way)
            .map((other) => (
              <Button key={other} variant="quiet" onClick={() => setChosen(other)}>
                {LABELS[other]}
              </Button>
            ))}
        </div>
      )}
    </>
  );
}
