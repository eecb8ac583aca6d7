import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useId, useState } from 'react';
import { patch, remove } from '../../shared/api/client';
import { peopleKeys } from '../../shared/api/queries/people';
import type { User, UserChange } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import { Button } from '../../shared/ui/Button';
import { FormDialog } from '../../shared/ui/FormDialog';
import { FleetsField, RoleOptions } from './AccessFields';
import { type Limit, limitOf, scopeOf } from './access';
import styles from './People.module.css';

type Role = User['role'] | 'login';

function changeOf(role: Role, limit: Limit | undefined): UserChange {
  if (role === 'login') return { roleSource: 'login' };
  return limit && role !== 'admin' ? { role, fleets: scopeOf(limit) } : { role };
}

/** The role of a person, whether the person may sign in, and the way to sign the person out. */
export function UserDialog({ user, onClose }: { user: User; onClose: () => void }) {
  const client = useQueryClient();
  const roleField = useId();
  const before: Role = user.roleSource === 'manual' ? user.role : 'login';
  const [role, setRole] = useState<Role>(before);
  // Only sent once edited: the provider can grant limits that the field can't express.
  const [limit, setLimit] = useState<Limit>();
  const [disabled, setDisabled] = useState(user.disabled);
  const onSuccess = () => {
    void client.invalidateQueries({ queryKey: peopleKeys.all });
    onClose();
  };
  const path = { id: user.id };
  const save = useMutation({
    mutationFn: () =>
      patch(
        '/users/{id}',
        { ...((role !== before || limit) && changeOf(role, limit)), disabled },
        { path },
      ),
    onSuccess,
  });
  const signOut = useMutation({
    mutationFn: () => remove('/users/{id}/sessions', { path }),
    onSuccess,
  });
  return (
    <FormDialog
      title={user.name ?? user.subject}
      onClose={onClose}
      submit="Save"
      onSubmit={() => save.mutate()}
      run={{ isPending: save.isPending, error: save.error ?? signOut.error }}
      more={
        user.sessions > 0 && (
          <Button icon="logOut" pending={signOut.isPending} onClick={() => signOut.mutate()}>
            End {plural(user.sessions, 'session')}
          </Button>
        )
      }
    >
      <p className={styles.subject}>{user.subject}</p>
      <label htmlFor={roleField}>Role</label>
      <select id={roleField} value={role} onChange={(event) => setRole(event.target.value as Role)}>
        <option value="login">
          Assigned at sign-in{user.roleSource === 'login' ? ` (${user.role})` : ''}
        </option>
        <RoleOptions />
      </select>
      {(role === 'viewer' || role === 'operator') && (
        <FleetsField value={limit ?? limitOf(user.fleets)} onChange={setLimit} />
      )}
      <label className={styles.check}>
        <input
          type="checkbox"
          checked={disabled}
          onChange={(event) => setDisabled(event.target.checked)}
        />
        Disabled: blocks sign-in and ends all sessions
      </label>
    </FormDialog>
  );
}
