import { useMutation } from '@tanstack/react-query';
import { type FormEvent, useEffect, useId, useRef } from 'react';
import { post } from '../../shared/api/client';
import { asApiError } from '../../shared/api/problem';
import type { Me } from '../../shared/api/types';
import { Button } from '../../shared/ui/Button';
import { FormProblem, messageOf } from './FormProblem';
import styles from './SignIn.module.css';

/** Signs in with a user name and a password. */
export function PasswordForm({
  path,
  onSignedIn,
}: {
  path: '/auth/dev-login' | '/auth/bootstrap-login';
  onSignedIn: (me: Me) => void;
}) {
  const name = useId();
  const password = useId();
  const nameField = useRef<HTMLInputElement>(null);
  useEffect(() => nameField.current?.focus(), []);
  const login = useMutation({
    mutationFn: (body: { username: string; password: string }) => post(path, body),
    onSuccess: onSignedIn,
  });
  const onSubmit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const data = new FormData(event.currentTarget);
    login.mutate({
      username: String(data.get('username')),
      password: String(data.get('password')),
    });
  };
  return (
    <form className={styles.form} onSubmit={onSubmit}>
      {login.isError && (
        <FormProblem text={messageOf(asApiError(login.error), 'Wrong username or password.')} />
      )}
      <label htmlFor={name}>Username</label>
      <input
        ref={nameField}
        id={name}
        name="username"
        autoComplete="username"
        autoCapitalize="none"
        spellCheck={false}
        maxLength={200}
        required
      />
      <label htmlFor={password}>Password</label>
      <input
        id={password}
        name="password"
        type="password"
        autoComplete="current-password"
        maxLength={1000}
        required
      />
      <Button type="submit" variant="primary" pending={login.isPending}>
        Sign in
      </Button>
    </form>
  );
}
