import type { StepChange } from '../api/types';
import styles from './ConfigChange.module.css';

const VERBS = { added: 'Adds', removed: 'Removes', changed: 'Changes' };

/** What was committed: the sources, steps and destinations that change, with their arguments. */
export function StepChanges({ steps }: { steps: readonly StepChange[] }) {
  return (
    <ul className={styles.steps} aria-label="Changed sources, steps and destinations">
      {steps.map(({ kind, role, pipeline, name, use, previousUse, arguments: values }) => (
        <li key={`${kind} ${role} ${pipeline} ${name}`}>
          {VERBS[kind]} {role ?? 'step'} <strong>{name}</strong> in {pipeline}
          <span className={styles.note}>
            {previousUse && `${previousUse} → `}
            {use}
          </span>
          {values.map(({ name, from, to }) => (
            <p key={name}>
              <code>
                {name}:{' '}
                {kind === 'changed' ? `${from ?? 'not set'} → ${to ?? 'not set'}` : (to ?? from)}
              </code>
            </p>
          ))}
        </li>
      ))}
    </ul>
  );
}
