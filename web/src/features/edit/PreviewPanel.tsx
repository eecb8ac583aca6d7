import { useState } from 'react';
import { sizeText } from '../../shared/flow/bytes';
import { countText } from '../../shared/lib/numbers';
import { sentence } from '../../shared/lib/sentence';
import { Button } from '../../shared/ui/Button';
import { EmptyState } from '../../shared/ui/EmptyState';
import { Panel } from '../../shared/ui/Panel';
import { changeText, previewOf } from './effect';
import { Findings } from './Findings';
import { Losses, Notes, Notice, Warnings } from './Notice';
import { RecordList } from './RecordList';
import styles from './Records.module.css';
import { type Source, SourceButtons, SourceDialog } from './SourceDialog';
import type { EditState, Effect, RecordAction, Step } from './types';

/** The records before and after a step, or without one before and after all steps. */
export function PreviewPanel({
  state,
  step,
  onAction,
}: {
  state: EditState;
  step: Step | undefined;
  onAction: (action: RecordAction) => void;
}) {
  const [source, setSource] = useState<Source>();
  const { preview, sample } = state;
  const ready = preview.status === 'ready' ? preview : undefined;
  const { effect, notPreviewed } = previewOf(state, step?.id);
  const losses = state.draft.pipelines
    .filter(({ id }) => id === state.pipeline)
    .flatMap((each) => [...each.processors, ...each.exporters])
    .flatMap(({ title, loses }) => loses.map((loss) => `${title}: ${loss}`));
  return (
    <Panel
      title={`Preview: ${step?.title ?? 'all steps'}`}
      note={sample?.label}
      flush
      actions={
        sample && (
          <Button icon="receive" onClick={() => setSource('paste')}>
            Load records
          </Button>
        )
      }
    >
      <div className={styles.remarks}>
        {preview.status === 'failed' && (
          <Notice tone="failed">
            <strong>No preview.</strong> {sentence(preview.message)}
          </Notice>
        )}
        {ready && <Findings findings={ready.findings} />}
        <Losses texts={step?.loses ?? []} />
        <Warnings texts={sample?.notes ?? []} />
      </div>
      {!sample && <SourceButtons onChoose={setSource} />}
      {notPreviewed && (
        <EmptyState icon="unknown" title="This step is not previewed">
          {sentence(notPreviewed)}
        </EmptyState>
      )}
      {effect && (
        <>
          <Figures effect={effect} />
          <div className={styles.notes}>
            <Notes texts={ready?.notes ?? []} />
            {!step && losses.length > 0 && (
              <details>
                <summary>What these steps lose</summary>
                <Notes texts={losses} />
              </details>
            )}
          </div>
          <RecordList
            key={`${state.pipeline} ${step?.id}`}
            version={state.version}
            step={step?.id}
            effect={effect}
            onAction={onAction}
          />
        </>
      )}

      <SourceDialog sources={state.sources} source={source} onChange={setSource} />
    </Panel>
  );
}

function Figures({ effect }: { effect: Effect }) {
  const { gbPerDayIn, gbPerDayOut } = effect;
  return (
    <dl className={styles.figures}>
      <Figure name="Records" before={effect.recordsIn} after={effect.recordsOut} text={countText} />
      <Figure name="Size" before={effect.bytesIn} after={effect.bytesOut} text={sizeText} />
      {gbPerDayIn !== undefined && gbPerDayOut !== undefined && (
        <Figure
          name="Estimate for a day"
          before={gbPerDayIn * 1e9}
          after={gbPerDayOut * 1e9}
          text={sizeText}
        />
      )}
    </dl>
  );
}

function Figure({
  name,
  before,
  after,
  text,
}: {
  name: string;
  before: number;
  after: number;
  text: (value: number) => string;
}) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        {text(before)} → {text(after)} <small>{changeText(before, after)}</small>
      </dd>
    </div>
  );
}
