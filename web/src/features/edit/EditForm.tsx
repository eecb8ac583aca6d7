import { type ComponentProps, Fragment, useEffect, useRef } from 'react';
import { DialogForm } from '../../shared/ui/FormDialog';
import { FormField } from '../../shared/ui/FormField';
import { Refusal } from './Notice';
import { ConditionMatches, PatternMatches } from './PatternMatches';
import type { Parameter, Values } from './types';

/** A form whose refusal names files and lines. */
export function EditForm(form: ComponentProps<typeof DialogForm>) {
  return <DialogForm {...form} failure={<Refusal error={form.run.error} />} />;
}

/** Focuses the first input inside the element, after a dialog has focused its Close button. */
export function useFirstInputFocus() {
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => {
    queueMicrotask(() =>
      container.current?.querySelector<HTMLElement>('input, select, textarea')?.focus(),
    );
  }, []);
  return container;
}

/** `values` has only what differs from the parameters' own values. */
export function ParameterFields({
  step,
  parameters,
  values,
  onChange,
}: {
  /** Absent for a new one. */
  step?: string;
  parameters: readonly Parameter[];
  values: Values;
  onChange: (values: Values) => void;
}) {
  const current = (name: string) =>
    values[name] ?? parameters.find((each) => each.name === name)?.value;
  const isPattern = (syntax = '') =>
    syntax.startsWith('REGEX') || (syntax === 'SEARCH' && current('match') === 'regex');
  return parameters.map(
    ({ name, type, description, required, value, example, choices, syntax }) => (
      <Fragment key={name}>
        <FormField
          code={isPattern(syntax)}
          label={name}
          hint={type === 'list' ? `${description} Separate them by commas.` : description}
          value={values[name] ?? value}
          required={required}
          placeholder={example && `such as ${example}`}
          choices={type === 'bool' ? ['true', 'false'] : choices}
          onChange={(text) => onChange({ ...values, [name]: text })}
        />
        {isPattern(syntax) && current(name) && (
          <PatternMatches
            pattern={values[name] ?? value}
            field={current('field')}
            subject={name === 'firstLine' ? 'lines' : undefined}
            step={step}
          />
        )}
        {syntax === 'FIELD_AND_PATTERN' && <ConditionMatches condition={values[name] ?? value} />}
      </Fragment>
    ),
  );
}
