import { useMutation } from '@tanstack/react-query';
import { type FormEvent, useEffect, useId, useRef } from 'react';
import { post } from '../../shared/api/client';
import { asApiError } from '../../shared/api/problem';
import type { Me } from '../../shared/api/types';
import { Button } from '../../shared/ui/Button';
import { FormProblem, messageOf } from './FormProblem';
import styles from './SignIn.module.css';

/** Signs the administrator in with the token that works once. */
export function TokenForm({ onSignedIn }: { onSignedIn: (me: Me) => void }) {
  const id = useId();
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.focus(), []);
  const login = useMutation({
    mutationFn: (token: string) => post('/auth/bootstrap-login', { token }),
    onSuccess: onSignedIn,
  });
  const onSubmit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    login.mutate(String(new FormData(event.currentTarget).get('token')).trim());
  };
  return (
    <form className={styles.form} onSubmit={onSubmit}>
      {login.isError && (
        <FormProblem
          text={messageOf(
            asApiError(login.error),
            'This token is invalid or has already been used.',
          )}
        />
      )}
      <label htmlFor={id}>One-time token</label>
      <input
        ref={field}
        id={id}
        name="token"
        type="password"
        autoComplete="off"
        maxLength={512}
        required
      />
      <Button type="submit" variant="primary" pending={login.isPending}>
        Sign in
      </Button>
    </form>
  );
}
