import { type ReactNode, useState } from 'react';
import { Button, IconButton } from '../../shared/ui/Button';
import { Icon, type IconName } from '../../shared/ui/Icon';
import { effectText } from './effect';
import { Notes, Refusal } from './Notice';
import { ParametersForm } from './ParametersForm';
import styles from './Pipeline.module.css';
import { useChange, useIsChanging } from './queries';
import type { Draft, Step, StepPreview } from './types';

type Selectable = { preview: Omit<StepPreview, 'id'>; selected: boolean; onSelect: () => void };
type Editable = {
  step: Step;
  /** Absent if the step's file cannot be edited here. */
  onYaml: (() => void) | undefined;
};

export function StepButton({
  title,
  step,
  preview: { effect, notPreviewed },
  selected,
  onSelect,
}: Selectable & { title: string; step?: Step }) {
  return (
    <button type="button" className={styles.select} aria-current={selected} onClick={onSelect}>
      <span className={styles.name}>
        {title} {step?.isNew && <span className={styles.new}>new</span>}
        {step?.locked && <Icon name="lock" size={13} />}
      </span>{' '}
      {effect && <span className={styles.effect}>{effectText(effect)}</span>}
      {notPreviewed && <span className={styles.effect}>not previewed</span>}{' '}
      {step && step.id !== title && <code>{step.id}</code>}
    </button>
  );
}

export function Processor({
  pipeline,
  step,
  onYaml,
  ...selectable
}: Selectable & Editable & { pipeline: Draft['pipelines'][number] }) {
  const run = useChange('operations');
  const changing = useIsChanging();
  const index = pipeline.processors.indexOf(step);
  const subject = { pipeline: pipeline.id, step: step.id };
  // Not `disabled`, which would take the focus from a button that is pressed repeatedly.
  const move = (to: number) =>
    changing || !pipeline.processors[to]
      ? { 'aria-disabled': true }
      : { onClick: () => run.mutate({ type: 'move', ...subject, to }) };
  return (
    <li className={styles.step}>
      <StepButton title={step.title} step={step} {...selectable} />
      {selectable.selected && (
        <StepTools step={step} onYaml={onYaml} error={run.error}>
          {!step.locked && (
            <span className={styles.order}>
              <IconButton icon="arrowUp" label="Move up" {...move(index - 1)} />
              <IconButton icon="arrowDown" label="Move down" {...move(index + 1)} />
              <IconButton
                icon="cross"
                label="Remove the step"
                disabled={changing}
                onClick={() => run.mutate({ type: 'remove', ...subject })}
              />
            </span>
          )}
        </StepTools>
      )}
    </li>
  );
}

/** A receiver or an exporter. A connector also shows what the pipeline behind it exports. */
export function Endpoint({
  icon,
  pipeline,
  step,
  onYaml,
  children,
}: Editable & { icon: IconName; pipeline: string; children?: ReactNode }) {
  const run = useChange('operations');
  const changing = useIsChanging();
  return (
    <li>
      <details className={styles.endpoint}>
        <summary>
          <Icon name={icon} />
          <span>
            {step.reference && <span className={styles.title}>{step.title} </span>}
            <code>{step.id}</code>
          </span>{' '}
          {step.isNew && <span className={styles.new}>new</span>}
        </summary>
        <StepTools step={step} onYaml={onYaml} error={run.error}>
          {!step.locked && (
            <span className={styles.order}>
              <IconButton
                icon="cross"
                label={`Remove ${step.reference} from all pipelines`}
                disabled={changing}
                onClick={() => run.mutate({ type: 'remove', pipeline, step: step.id })}
              />
            </span>
          )}
        </StepTools>
      </details>
      {children}
    </li>
  );
}

function StepTools({
  step,
  onYaml,
  error,
  children,
}: Editable & { error: Error | null; children?: ReactNode }) {
  const [open, setOpen] = useState(false);
  const origin = !onYaml && step.file ? `Defined in ${step.file}:${step.line}.` : '';
  return (
    <>
      <div className={styles.tools}>
        {step.fields.length > 0 && (
          <Button variant="quiet" aria-expanded={open} onClick={() => setOpen(!open)}>
            Settings
          </Button>
        )}
        {onYaml && (
          <Button variant="quiet" onClick={onYaml}>
            Edit as YAML
          </Button>
        )}
        {children}
      </div>
      <div className={styles.remarks}>
        <Notes texts={[step.locked, origin].filter(Boolean)} />
        <Refusal error={error} />
      </div>
      {open && (
        <div className={styles.settings}>
          <ParametersForm step={step.id} parameters={step.fields} onClose={() => setOpen(false)} />
        </div>
      )}
    </>
  );
}
