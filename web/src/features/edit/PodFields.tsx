import { FormField } from '../../shared/ui/FormField';
import styles from './Edit.module.css';
import type { PodNames } from './types';

const FIELDS = [
  ['namespace', 'Namespace'],
  ['container', 'Container'],
  ['pod', 'Pod'],
] as const;

/** A node has these names in the path of a log file, so the lines do not tell them. */
export function PodFields({
  names,
  onChange,
}: {
  names: PodNames;
  onChange: (names: PodNames) => void;
}) {
  return (
    <div className={styles.pair}>
      {FIELDS.map(([key, label]) => (
        <FormField
          key={key}
          label={label}
          hint={`Optional. Becomes k8s.${key}.name.`}
          value={names[key] ?? ''}
          onChange={(name) => onChange({ ...names, [key]: name.trim() })}
        />
      ))}
    </div>
  );
}
