import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { Link } from 'react-router';
import { post } from '../../shared/api/client';
import { systemKeys } from '../../shared/api/queries/system';
import { tokenKeys, tokenRevocationQuery } from '../../shared/api/queries/tokens';
import type { ApiToken, TokenRevocation } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import { FormDialog } from '../../shared/ui/FormDialog';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { Time } from '../../shared/ui/Time';
import link from './EnrollmentFacts.module.css';
import styles from './People.module.css';

const EFFECTS = { keep: 'stays valid', expire: 'will expire', revoke: 'will be revoked' };

/** Lists what ends with an API token and what stays. A failed preview does not block the revocation. */
export function RevokeApiTokenDialog({ token, onClose }: { token: ApiToken; onClose: () => void }) {
  const client = useQueryClient();
  const [keep, setKeep] = useState(false);
  const preview = useQuery(tokenRevocationQuery(token.id, keep));
  const revoke = useMutation({
    mutationFn: () =>
      post(
        '/tokens/{id}/actions/revoke',
        { keepEnrollmentTokens: keep },
        { path: { id: token.id } },
      ),
    onSuccess: () => {
      void client.invalidateQueries({ queryKey: systemKeys.stats });
      void client.invalidateQueries({ queryKey: tokenKeys.all });
      onClose();
    },
  });
  return (
    <FormDialog
      title={`Revoke ${token.name}?`}
      onClose={onClose}
      submit="Revoke"
      onSubmit={() => revoke.mutate()}
      run={revoke}
    >
      <p>
        It stops working immediately. No agent is disconnected. Last used:{' '}
        <Time at={token.lastUsedAt} absent="never" />.
      </p>
      <QueryState query={preview} what="what it created" skeleton={<Skeleton lines={2} />}>
        {(found) => <Dependents found={found} />}
      </QueryState>
      {(keep || !!preview.data?.enrollmentTokens.length) && (
        <label className={styles.check}>
          <input
            type="checkbox"
            checked={keep}
            onChange={(event) => setKeep(event.target.checked)}
          />
          Planned rotation: keep its enrollment tokens
        </label>
      )}
    </FormDialog>
  );
}

function Dependents({ found }: { found: TokenRevocation }) {
  return (
    <>
      {found.apiTokens.length > 0 && (
        <p>These API tokens are revoked too: {found.apiTokens.join(', ')}.</p>
      )}
      {found.enrollmentTokens.map((each) => (
        <p key={each.id}>
          The enrollment token <strong>{each.name}</strong> {EFFECTS[each.effect]}.
          {each.effect === 'keep' &&
            each.sharingAgents > 0 &&
            ` It is used directly by ${plural(each.sharingAgents, 'agent')}.`}
          {each.hostCredentials > 0 &&
            ` ${plural(each.hostCredentials, 'host credential')} will stay valid until you revoke that token.`}
          {each.effect !== 'revoke' &&
            each.fleet &&
            ` This leaves access to the secrets of the fleet ${each.fleet}.`}
        </p>
      ))}
      {found.changes.map(({ actor, action, count }) => (
        <p key={actor + action}>
          Not undone:{' '}
          <Link className={link.link} to={`/audit?${new URLSearchParams({ actor })}`}>
            {action}
          </Link>
          , {plural(count, 'time')}.
        </p>
      ))}
      {found.truncated && <p>This list is incomplete. The revocation covers all tokens.</p>}
    </>
  );
}
