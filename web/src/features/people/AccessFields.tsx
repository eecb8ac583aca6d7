import { useQuery } from '@tanstack/react-query';
import { useId } from 'react';
import { fleetListQuery } from '../../shared/api/queries/fleets';
import { type Limit, namesIn } from './access';
import styles from './People.module.css';

export function RoleOptions() {
  return (
    <>
      <option value="viewer">Viewer: read-only</option>
      <option value="operator">Operator: manages rollouts and agents</option>
      <option value="admin">Administrator: full access</option>
    </>
  );
}

/** Limits a person or a token to fleets. A fleet may be added later, so an unknown name only warns. */
export function FleetsField({
  value,
  onChange,
}: {
  value: Limit;
  onChange: (next: Limit) => void;
}) {
  const id = useId();
  const names = namesIn(value.names);
  const known = useQuery(fleetListQuery).data?.items.map(({ fleet }) => fleet.name);
  const unknown = names.filter((name) => known && !known.includes(name));
  return (
    <>
      <label htmlFor={id}>Limit to fleets (leave empty for all)</label>
      <input
        id={id}
        placeholder="edge-de, shops"
        value={value.names}
        onChange={(event) => onChange({ ...value, names: event.target.value })}
      />
      {unknown.length > 0 && (
        <p role="status">
          Not in Git: {unknown.join(', ')}. Known fleets: {known?.join(', ') || 'none'}.
        </p>
      )}
      {names.length > 0 && (
        <label className={styles.check}>
          <input
            type="checkbox"
            checked={value.readAll}
            onChange={(event) => onChange({ ...value, readAll: event.target.checked })}
          />
          Can also view all other fleets
        </label>
      )}
    </>
  );
}
