import { type FormEvent, useState } from 'react';
import { ACTION_GROUPS } from '../../shared/lib/audit';
import { Button } from '../../shared/ui/Button';
import styles from './AuditPage.module.css';
import type { AuditFilter } from './filter';

/** What is chosen counts at once, what is typed with Enter. */
export function Filters({
  filter,
  onChange,
}: {
  filter: AuditFilter;
  onChange: (filter: AuditFilter) => void;
}) {
  const [actor, setActor] = useState(filter.actor);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onChange({ ...filter, actor: actor.trim() });
  };
  const about = filter.fleet || filter.targetId;
  return (
    <form className={styles.filters} onSubmit={submit} aria-label="Filter the audit log">
      <label>
        Actor
        <input
          data-filter
          type="search"
          value={actor}
          maxLength={190}
          placeholder="Name"
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => setActor(event.target.value)}
          onBlur={() =>
            actor.trim() !== filter.actor && onChange({ ...filter, actor: actor.trim() })
          }
        />
      </label>
      <label>
        Action
        <select
          value={filter.action}
          onChange={(event) => onChange({ ...filter, action: event.target.value })}
        >
          {ACTION_GROUPS.map(({ value, label }) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
          {!ACTION_GROUPS.some(({ value }) => value === filter.action) && (
            <option>{filter.action}</option>
          )}
        </select>
      </label>
      <label>
        Result
        <select
          value={filter.result}
          onChange={(event) =>
            onChange({ ...filter, result: event.target.value as AuditFilter['result'] })
          }
        >
          <option value="">Any</option>
          <option value="success">Succeeded</option>
          <option value="failure">Denied or failed</option>
        </select>
      </label>
      <label>
        From
        <input
          type="date"
          value={filter.from}
          onChange={(event) => onChange({ ...filter, from: event.target.value })}
        />
      </label>
      <label>
        To
        <input
          type="date"
          value={filter.to}
          onChange={(event) => onChange({ ...filter, to: event.target.value })}
        />
      </label>
      {about && (
        <span className={styles.about}>
          Only {filter.fleet ? 'fleet' : filter.targetType} <code>{about}</code>
          <Button
            variant="quiet"
            onClick={() => onChange({ ...filter, fleet: '', targetType: '', targetId: '' })}
          >
            Show all
          </Button>
        </span>
      )}
    </form>
  );
}
