import { useState } from 'react';
import styles from './Edit.module.css';
import { EditForm, ParameterFields, useFirstInputFocus } from './EditForm';
import { useChange } from './queries';
import type { Parameter, Values } from './types';

/** The blueprint's parameters, or those of a step. A step's form stays open beside the preview. */
export function ParametersForm({
  step,
  parameters,
  onClose,
}: {
  step?: string;
  parameters: readonly Parameter[];
  onClose: () => void;
}) {
  const [values, setValues] = useState<Values>({});
  const run = useChange('operations', step === undefined ? onClose : () => setValues({}));
  const fields = useFirstInputFocus();
  return (
    <EditForm
      submit="Apply"
      run={run}
      incomplete={parameters.every(({ name, value }) => (values[name] ?? value) === value)}
      onClose={onClose}
      onSubmit={() => run.mutate({ type: 'parameters', step, values })}
    >
      <div ref={fields} className={styles.stack}>
        <ParameterFields step={step} parameters={parameters} values={values} onChange={setValues} />
      </div>
    </EditForm>
  );
}
