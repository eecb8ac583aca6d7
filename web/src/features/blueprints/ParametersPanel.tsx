import type { BlueprintParameter } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import { Panel } from '../../shared/ui/Panel';
import { ScrollArea } from '../../shared/ui/ScrollArea';
import table from '../../shared/ui/table.module.css';
import styles from './Blueprints.module.css';
import { limitsOf } from './preview';

/** What fleets, attributes and the inventory can set. */
export function ParametersPanel({
  parameters,
  own,
}: {
  parameters: readonly BlueprintParameter[];
  own: string;
}) {
  return (
    <Panel
      title="Parameters"
      note={plural(parameters.length, 'parameter')}
      flush
      className={styles.wide}
    >
      <ScrollArea label="Table of parameters">
        <table className={`${table.table} ${table.top}`}>
          <thead>
            <tr>
              <th scope="col">Parameter</th>
              <th scope="col">Accepts</th>
              <th scope="col">Default</th>
              <th scope="col">From attribute</th>
              <th scope="col">Declared by</th>
            </tr>
          </thead>
          <tbody>
            {parameters.map((parameter) => (
              <tr key={parameter.name}>
                <th scope="row">
                  {parameter.name}
                  {parameter.description && (
                    <span className={styles.note}>{parameter.description}</span>
                  )}
                </th>
                <td>
                  {parameter.type}
                  <span className={styles.note}>{limitsOf(parameter)}</span>
                </td>
                <td>
                  {parameter.defaultValue === undefined ? (
                    <span className={styles.muted}>{parameter.required ? 'required' : 'none'}</span>
                  ) : (
                    <code className={styles.value}>{parameter.defaultValue || '""'}</code>
                  )}
                </td>
                <td>{parameter.fromAttribute && <code>{parameter.fromAttribute}</code>}</td>
                <td>{parameter.declaredBy === own ? 'this blueprint' : parameter.declaredBy}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </ScrollArea>
    </Panel>
  );
}
