import { useMutation, useQueryClient } from '@tanstack/react-query';
import { remove } from '../../shared/api/client';
import { systemKeys } from '../../shared/api/queries/system';
import { tokenKeys } from '../../shared/api/queries/tokens';
import type { EnrollmentToken } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import { FormDialog } from '../../shared/ui/FormDialog';
import { Time } from '../../shared/ui/Time';

type Props = { token: EnrollmentToken; onClose: () => void };

/** Says what stops working before it does. */
export function RevokeEnrollmentTokenDialog({ token, onClose }: Props) {
  const client = useQueryClient();
  const revoke = useMutation({
    mutationFn: () => remove('/enrollment-tokens/{id}', { path: { id: token.id } }),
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
        Agents using it are disconnected within seconds and can't reconnect with it. They keep their
        current configuration.
      </p>
      {token.agents > 0 && (
        <p>{plural(token.agents, 'agent')} enrolled with it and will need a new one.</p>
      )}
      {!!token.hostCredentials && (
        <p>This also revokes the credentials of {plural(token.hostCredentials, 'host')}.</p>
      )}
      <p>
        {token.lastUsedAt ? (
          <>
            Last used <Time at={token.lastUsedAt} />.
          </>
        ) : (
          'It has never been used.'
        )}
      </p>
    </FormDialog>
  );
}
