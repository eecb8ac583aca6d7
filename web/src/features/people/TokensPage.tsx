import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useRefusal } from '../../shared/api/permissions';
import { apiTokensQuery, enrollmentTokensQuery } from '../../shared/api/queries/tokens';
import type { ApiToken, EnrollmentToken } from '../../shared/api/types';
import { useNow } from '../../shared/lib/clock';
import { endsSoon, isEnded } from '../../shared/lib/tokens';
import { Button } from '../../shared/ui/Button';
import { EmptyState } from '../../shared/ui/EmptyState';
import { HistoryButton } from '../../shared/ui/History';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { Time } from '../../shared/ui/Time';
import { accessText } from './access';
import { EditTokenDialog } from './EditTokenDialog';
import { EnrollmentFacts } from './EnrollmentFacts';
import { NewTokenDialog } from './NewTokenDialog';
import { OrphanedCredentials } from './OrphanedCredentials';
import styles from './People.module.css';
import { PeopleTabs } from './PeopleTabs';
import { RefusedHosts } from './RefusedHosts';
import { RevokeApiTokenDialog } from './RevokeApiTokenDialog';
import { RevokeEnrollmentTokenDialog } from './RevokeEnrollmentTokenDialog';
import type { TokenKind } from './tokenKind';

type Token = ApiToken | EnrollmentToken;

const PERMISSIONS: Record<TokenKind, string> = {
  api: 'tokens:manage',
  enrollment: 'enrollment:manage',
};

/** With what programs and agents come in, and the way to end that. */
export default function TokensPage() {
  return (
    <>
      <PageHeader title="Tokens" note="for API access and agent enrollment" />
      <PeopleTabs current="tokens" />
      <div className={styles.panels}>
        <RefusedHosts />
        <Tokens
          kind="api"
          title="API tokens"
          what="the API tokens"
          query={useQuery(apiTokensQuery)}
          fact={(token) => ('role' in token ? accessText(token) : '')}
        />
        <Tokens
          kind="enrollment"
          title="Enrollment tokens"
          what="the enrollment tokens"
          query={useQuery(enrollmentTokensQuery)}
          fact={(token) => 'labels' in token && <EnrollmentFacts token={token} />}
        />
        <OrphanedCredentials />
      </div>
    </>
  );
}

type TokensProps = {
  kind: TokenKind;
  title: string;
  what: string;
  query: Parameters<typeof QueryState<{ items: Token[] }>>[0]['query'];
  fact: (token: Token) => ReactNode;
};

function Tokens({ kind, title, what, query, fact }: TokensProps) {
  const refused = useRefusal(PERMISSIONS[kind]);
  const [making, setMaking] = useState(false);
  const [revoked, setRevoked] = useState<Token>();
  return (
    <Panel
      title={title}
      note={
        <Button
          refused={refused}
          aria-label={`New token for ${kind === 'api' ? 'the API' : 'enrollment'}`}
          onClick={() => setMaking(true)}
        >
          New token
        </Button>
      }
      flush
    >
      <QueryState query={query} what={what} skeleton={<Skeleton lines={4} />}>
        {({ items }) =>
          items.length === 0 ? (
            <EmptyState icon="info" title="No tokens yet">
              A token is shown only once, when you create it.
            </EmptyState>
          ) : (
            <ul className={styles.rows}>
              {items.map((token) => (
                <Row
                  key={token.id}
                  token={token}
                  fact={fact(token)}
                  onRevoke={() => setRevoked(token)}
                />
              ))}
            </ul>
          )
        }
      </QueryState>
      {making && <NewTokenDialog kind={kind} onClose={() => setMaking(false)} />}
      {revoked &&
        ('role' in revoked ? (
          <RevokeApiTokenDialog token={revoked} onClose={() => setRevoked(undefined)} />
        ) : (
          <RevokeEnrollmentTokenDialog token={revoked} onClose={() => setRevoked(undefined)} />
        ))}
    </Panel>
  );
}

function Row({ token, fact, onRevoke }: { token: Token; fact: ReactNode; onRevoke: () => void }) {
  const now = useNow();
  const ended = isEnded(token, now);
  const [editing, setEditing] = useState(false);
  // The host credentials of an expired token stay valid until the token is revoked.
  const inUse = !ended || ('labels' in token && !token.revokedAt && !!token.hostCredentials);
  // The enrollment tokens of an expired API token do too.
  const canRevoke = inUse || ('role' in token && token.role === 'admin' && !token.revokedAt);
  return (
    <li className={styles.row} data-disabled={!inUse || undefined}>
      <div className={styles.main}>
        <strong>{token.name}</strong>
        <span>
          {token.displayPrefix}…, {fact}
        </span>
      </div>
      <div className={styles.facts}>
        <span data-soon={endsSoon(token, now) || undefined}>
          {!token.expiresAt && !token.revokedAt ? (
            'never expires'
          ) : token.revokedAt ? (
            <>
              revoked <Time at={token.revokedAt} />
            </>
          ) : (
            <>
              {ended ? 'expired' : 'expires'} <Time at={token.expiresAt} />
            </>
          )}
        </span>
        <span>
          {token.lastUsedAt && 'last used '}
          <Time at={token.lastUsedAt} absent="never used" />
        </span>
      </div>
      <div className={styles.actions}>
        <HistoryButton
          name={token.name}
          about={{
            targetType: 'role' in token ? 'api_token' : 'enrollment_token',
            targetId: token.id,
          }}
        />
        {inUse && 'labels' in token && (
          <Button aria-label={`Edit ${token.name}`} onClick={() => setEditing(true)}>
            Edit
          </Button>
        )}
        {canRevoke && (
          <Button aria-label={`Revoke ${token.name}`} onClick={onRevoke}>
            Revoke
          </Button>
        )}
      </div>
      {editing && 'labels' in token && (
        <EditTokenDialog token={token} onClose={() => setEditing(false)} />
      )}
    </li>
  );
}
