import { type ReactNode, useId } from 'react';
import { asApiError } from '../api/problem';
import { Button } from './Button';
import { Dialog } from './Dialog';
import { ErrorNotice } from './ErrorNotice';
import styles from './FormDialog.module.css';
import labelled from './labelled.module.css';

type Form = {
  onClose: () => void;
  /** What the button that does it says. */
  submit: string;
  onSubmit: () => void;
  /** A mutation: what it waits for, and what went wrong. */
  run: { isPending: boolean; error: Error | null };
  /** Shown for the mutation's error instead of an {@link ErrorNotice}. */
  failure?: ReactNode;
  /** Whether something has to be chosen first. */
  incomplete?: boolean;
  /** A checkbox that enables the button. It stays in sight with it. */
  consent?: ReactNode;
  /** Buttons before "Cancel". */
  more?: ReactNode;
  children: ReactNode;
};

/** A question with its fields, and the way to answer it. Stays open when the server refuses. */
export function FormDialog({
  title,
  open = true,
  wide = false,
  ...form
}: Form & { title: string; open?: boolean; wide?: boolean }) {
  return (
    <Dialog title={title} open={open} onClose={form.onClose} wide={wide}>
      <DialogForm {...form} />
    </Dialog>
  );
}

/** The inside of a {@link FormDialog}, for a dialog that has to read something first. */
export function DialogForm({
  onClose,
  submit,
  onSubmit,
  run,
  failure,
  incomplete = false,
  consent,
  more,
  children,
}: Form) {
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit();
      }}
    >
      {children}
      <div className={styles.footer}>
        {run.error && (failure ?? <ErrorNotice error={asApiError(run.error)} />)}
        {consent}
        <div className={styles.choice}>
          {more}
          <Button onClick={onClose}>Cancel</Button>
          <Button variant="primary" type="submit" disabled={incomplete} pending={run.isPending}>
            {submit}
          </Button>
        </div>
      </div>
    </form>
  );
}

/** Why somebody does something; the audit log keeps it. */
export function ReasonField({
  value,
  required = false,
  onChange,
  note,
}: {
  value: string;
  required?: boolean;
  onChange: (value: string) => void;
  /** Who sees it, when that is more than the audit log. */
  note?: string;
}) {
  const id = useId();
  return (
    <div className={labelled.field}>
      <label htmlFor={id}>
        Reason ({[required ? 'required' : 'optional', note].filter(Boolean).join(', ')})
      </label>
      <textarea
        id={id}
        required={required}
        rows={2}
        maxLength={500}
        value={value}
        onChange={(event) => onChange(event.target.value)}
      />
    </div>
  );
}
