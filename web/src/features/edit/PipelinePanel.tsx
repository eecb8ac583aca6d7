import { useState } from 'react';
import { plural } from '../../shared/lib/numbers';
import { Button } from '../../shared/ui/Button';
import { Dialog } from '../../shared/ui/Dialog';
import { EmptyState } from '../../shared/ui/EmptyState';
import { Panel } from '../../shared/ui/Panel';
import { outputOf, previewOf } from './effect';
import { ParametersForm } from './ParametersForm';
import styles from './Pipeline.module.css';
import { Endpoint, Processor, StepButton } from './Steps';
import type { Draft, EditState, Step } from './types';
import type { YamlPlace } from './YamlDialog';

/** A route puts a connector in the exporter's place, and the destination's form must stay open. */
function keyOf(step: Step, all: Step[]): string {
  const isFirst = all.find((each) => each.reference === step.reference) === step;
  return step.reference && isFirst ? `reference ${step.reference}` : step.id;
}

export function PipelinePanel({
  state,
  pipeline,
  selected,
  onSelect,
  onAdd,
  onYaml,
}: {
  state: EditState;
  pipeline: Draft['pipelines'][number] | undefined;
  /** The previewed processor; none for the whole pipeline. */
  selected: string | undefined;
  onSelect: (step: string | undefined) => void;
  onAdd: () => void;
  onYaml: (place: YamlPlace) => void;
}) {
  const { files, parameters, blueprint } = state.draft;
  const [showParameters, setShowParameters] = useState(false);
  const [firstFile] = files;
  const yamlOf = (step: Step) =>
    files.some((file) => file.path === step.file) ? () => onYaml(step) : undefined;
  return (
    <Panel
      title="Pipeline"
      flush
      actions={
        <>
          {parameters.length > 0 && (
            <Button variant="quiet" onClick={() => setShowParameters(true)}>
              Parameters
            </Button>
          )}
          {firstFile && (
            <Button variant="quiet" onClick={() => onYaml({ file: firstFile.path, line: 1 })}>
              YAML
            </Button>
          )}
        </>
      }
    >
      {pipeline ? (
        <div className={styles.pipeline}>
          <div className={styles.step}>
            <StepButton
              title="All steps"
              preview={previewOf(state)}
              selected={selected === undefined}
              onSelect={() => onSelect(undefined)}
            />
          </div>
          <ul aria-label="Receivers">
            {pipeline.receivers.map((step) => (
              <Endpoint
                key={keyOf(step, pipeline.receivers)}
                icon="receive"
                pipeline={pipeline.id}
                step={step}
                onYaml={yamlOf(step)}
              />
            ))}
          </ul>
          <ol aria-label="Steps" className={styles.steps}>
            {pipeline.processors.map((step) => (
              <Processor
                key={step.id}
                pipeline={pipeline}
                step={step}
                preview={previewOf(state, step.id)}
                selected={step.id === selected}
                onSelect={() => onSelect(step.id)}
                onYaml={yamlOf(step)}
              />
            ))}
          </ol>
          <Button className={styles.add} onClick={onAdd}>
            Add a step
          </Button>
          <ul aria-label="Exporters">
            {pipeline.exporters.map((step) => {
              const { id, title } = outputOf(step);
              const { effect } = previewOf(state, id);
              return (
                <Endpoint
                  key={keyOf(step, pipeline.exporters)}
                  icon="send"
                  pipeline={pipeline.id}
                  step={step}
                  onYaml={yamlOf(step)}
                >
                  {effect && (
                    <div className={styles.step}>
                      <StepButton
                        title={`${title}: ${plural(effect.recordsOut, 'record')}`}
                        preview={{}}
                        selected={id === selected}
                        onSelect={() => onSelect(id)}
                      />
                    </div>
                  )}
                </Endpoint>
              );
            })}
          </ul>
        </div>
      ) : (
        <EmptyState icon="warning" title="The fleet renders no pipeline">
          Correct the files in your editor. This page follows them.
        </EmptyState>
      )}
      <Dialog
        title={`Parameters of ${blueprint}`}
        open={showParameters}
        onClose={() => setShowParameters(false)}
      >
        <ParametersForm parameters={parameters} onClose={() => setShowParameters(false)} />
      </Dialog>
    </Panel>
  );
}
