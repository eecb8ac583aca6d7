import { countText, percentText } from '../../shared/lib/numbers';
import type { EditState, Effect, Step, StepPreview } from './types';

/** The preview of a processor, or without one of the whole pipeline. */
export function previewOf({ preview }: EditState, step?: string): Omit<StepPreview, 'id'> {
  if (preview.status !== 'ready') return {};
  if (step === undefined) return { effect: preview.total };
  return (
    preview.steps.find((each) => each.id === step) ?? { notPreviewed: 'The step did not run.' }
  );
}

/** What is exported behind a connector, as a step that the preview can show. */
export function outputOf(connector: Step): Step {
  return { ...connector, id: `connectors::${connector.id}`, title: `Sent through ${connector.id}` };
}

/** Such as `3 dropped, 12 changed`. */
export function effectText(effect: Effect): string {
  const parts = (['dropped', 'changed', 'added'] as const)
    .filter((outcome) => effect[outcome] > 0)
    .map((outcome) => `${countText(effect[outcome])} ${outcome}`);
  return parts.join(', ') || (effect.recordsIn === 0 ? 'no record arrives' : 'no change');
}

/** Such as `−40 %`; empty without a change or without a base. */
export function changeText(before: number, after: number): string {
  if (before === after || before === 0) return '';
  if (Math.abs(after - before) < before / 100) return `${after < before ? '−' : '+'}<1 %`;
  if (after < before) return `−${percentText(before - after, before)}`;
  return `+${countText(Math.round((after / before - 1) * 100))} %`;
}
