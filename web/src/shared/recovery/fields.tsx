import { type ReactNode, useId } from 'react';
import { useCan } from '../api/permissions';
import labelled from '../ui/labelled.module.css';
import styles from '../ui/Revert.module.css';

type Check = { checked: boolean; onChange: (checked: boolean) => void };

export function CheckField({
  onChange,
  children,
  ...state
}: Check & { disabled?: boolean; children: ReactNode }) {
  return (
    <label className={styles.expedite}>
      <input type="checkbox" {...state} onChange={(event) => onChange(event.target.checked)} />
      <span>{children}</span>
    </label>
  );
}

export function ExpediteField(check: Check) {
  const permitted = useCan('rollouts:expedite');
  return (
    <CheckField {...check} disabled={!permitted}>
      Expedite: skip approvals and maintenance windows
      <span className={styles.note}>
        {permitted
          ? 'Waves and their checks still apply. The audit log records it.'
          : "Your role doesn't include rollouts:expedite."}
      </span>
    </CheckField>
  );
}

export function SelectField({
  label,
  value,
  onChange,
  children,
}: {
  label: string;
  value: string;
  onChange: (value: string) => void;
  children: ReactNode;
}) {
  const id = useId();
  return (
    <div className={labelled.field}>
      <label htmlFor={id}>{label}</label>
      <select id={id} value={value} onChange={(event) => onChange(event.target.value)}>
        {children}
      </select>
    </div>
  );
}
