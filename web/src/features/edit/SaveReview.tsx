import type { ReactNode } from 'react';
import { listText, plural } from '../../shared/lib/numbers';
import { sentence } from '../../shared/lib/sentence';
import { DiffLines } from '../../shared/ui/ConfigChange';
import { FormField } from '../../shared/ui/FormField';
import { Checkbox } from './Checkbox';
import styles from './Edit.module.css';
import { Findings } from './Findings';
import { Notice } from './Notice';
import type { SaveOptions, SavePlan, Values } from './types';

/** What saving does: first the findings, then the fleets that change, and each file. */
export function SaveReview({
  plan,
  options,
  onOptions,
  onFactors,
  children,
}: {
  plan: SavePlan;
  options: SaveOptions;
  onOptions: (options: SaveOptions) => void;
  onFactors: (factors: Values) => void;
  /** Further choices. */
  children: ReactNode;
}) {
  const diffs = (...kinds: SavePlan['files'][number]['kind'][]) =>
    plan.files
      .filter((file) => kinds.includes(file.kind))
      .map(({ path, kind, isNew, diff }) => (
        <details key={`${kind} ${path}`} className={styles.file} open={kind !== 'golden'}>
          <summary>
            <code>{path}</code> {isNew && <span className={styles.hint}>new file</span>}
          </summary>
          <DiffLines diff={diff} label={`Changes in ${path}`} />
        </details>
      ));
  return (
    <>
      <Findings findings={plan.findings.map((text) => ({ text }))}>
        The commit message and the pull request's description repeat them.
      </Findings>
      <div className={styles.pair}>
        <div className={styles.stack}>
          <div>
            <h3>This changes {plural(plan.fleets.length, 'fleet')}</h3>
            <ul aria-label="Changed fleets">
              {plan.fleets.map(({ name, note }) => (
                <li key={name}>
                  {name} <span className={styles.hint}>{note}</span>
                </li>
              ))}
            </ul>
          </div>
          {plan.volume.length > 0 && (
            <div>
              <h3>Volume of the loaded records</h3>
              {plan.volume.map((text) => (
                <p key={text} className={styles.hint}>
                  {text}
                </p>
              ))}
            </div>
          )}
          {plan.drops.length > 0 && (
            <Drops
              drops={plan.drops}
              confirmed={options.dropsAll}
              onChange={(dropsAll) => onOptions({ ...options, dropsAll })}
            />
          )}
          {plan.effects.length > 0 && (
            <div>
              <h3>Expected effect</h3>
              <p className={styles.hint}>
                The canary analysis compares the record rate with this. With “0.4 to 1”, every host
                must keep at least 40 %. You can also enter “fewer”, “more” or one exact factor.
              </p>
            </div>
          )}
          {plan.effects.map(({ key, fleet, component, factor, basis }) => (
            <FormField
              key={key}
              label={`Factor for ${component} in ${fleet}`}
              hint={sentence(basis)}
              value={options.factors[key] ?? factor}
              onChange={(text) => onFactors({ ...options.factors, [key]: text })}
            />
          ))}
          <Checkbox
            label="Add a pipeline test"
            hint="It puts a few records into Git, from before your masking steps. They appear here first: check them for personal data."
            unavailable={plan.testUnavailable}
            checked={options.test}
            onChange={(test) => onOptions({ ...options, test })}
          />
          {plan.testFindings > 0 && (
            <Notice tone="info">
              The test adds {plural(plan.testFindings, 'finding')} to the list at the top.
            </Notice>
          )}
          {diffs('test')}
          {plan.uncommitted.length > 0 && (
            <Checkbox
              label="Include my uncommitted edits"
              hint={`In ${listText(plan.uncommitted)}.`}
              checked={options.includeUncommitted}
              onChange={(includeUncommitted) => onOptions({ ...options, includeUncommitted })}
            />
          )}
          {children}
          {plan.notes.length > 0 && (
            <div>
              <h3>Notes</h3>
              <ul className={styles.notes}>
                {[...new Set(plan.notes)].map((text) => (
                  <li key={text} className={styles.hint}>
                    {sentence(text)}
                  </li>
                ))}
              </ul>
            </div>
          )}
        </div>
        <div className={styles.stack}>{diffs('edit', 'uncommitted', 'effect', 'golden')}</div>
      </div>
    </>
  );
}

function Drops({
  drops,
  confirmed,
  onChange,
}: {
  drops: SavePlan['drops'];
  confirmed: string[];
  onChange: (confirmed: string[]) => void;
}) {
  return (
    <section aria-label="Dropped records">
      <h3>Dropped records</h3>
      {drops.map(({ name, text, losesEverything }) =>
        losesEverything ? (
          <Checkbox
            key={text}
            label={`Drop everything from ${name}`}
            hint={`${sentence(text)}. To save, confirm this or correct the change.`}
            checked={confirmed.includes(name)}
            onChange={(checked) =>
              onChange(checked ? [...confirmed, name] : confirmed.filter((each) => each !== name))
            }
          />
        ) : (
          <p key={text} className={styles.hint}>
            {sentence(text)}
          </p>
        ),
      )}
    </section>
  );
}
