import { useId } from 'react';
import labelled from './labelled.module.css';

/** A labelled text input, or a select if there are choices. */
export function FormField({
  label,
  hint,
  value,
  choices = [],
  required = false,
  code = false,
  placeholder,
  onChange,
}: {
  label: string;
  hint?: string;
  value: string;
  choices?: readonly string[];
  required?: boolean;
  /** For one long line, such as a pattern, which wraps in a fixed-width font. */
  code?: boolean;
  placeholder?: string;
  onChange: (value: string) => void;
}) {
  const id = useId();
  const common = {
    id,
    value,
    required,
    'aria-describedby': hint ? `${id}hint` : undefined,
    onChange: (event: { target: { value: string } }) => onChange(event.target.value),
  };
  return (
    <div className={labelled.field}>
      <label htmlFor={id}>{label}</label>
      {choices.length > 0 ? (
        <select {...common}>
          {(choices.includes(value) ? choices : [value, ...choices]).map((choice) => (
            <option key={choice} value={choice}>
              {choice || 'Choose…'}
            </option>
          ))}
        </select>
      ) : value.includes('\n') ? (
        <textarea {...common} rows={4} spellCheck={false} /> // an input would delete the line breaks
      ) : code ? (
        <textarea
          {...common}
          className={labelled.code}
          rows={2}
          placeholder={placeholder}
          spellCheck={false}
          onChange={(event) => onChange(event.target.value.replaceAll('\n', ''))}
        />
      ) : (
        <input {...common} placeholder={placeholder} autoComplete="off" spellCheck={false} />
      )}
      {hint && (
        <span id={`${id}hint`} className={labelled.hint}>
          {hint}
        </span>
      )}
    </div>
  );
}
