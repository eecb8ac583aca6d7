import { sentence } from '../../shared/lib/sentence';
import { Button } from '../../shared/ui/Button';
import { Notice, Refusal } from './Notice';
import { useChange, useIsChanging } from './queries';
import type { Finding } from './types';

/** The preview's warnings. One about unmasked values has a button that adds their mask. */
export function Findings({ findings }: { findings: readonly Finding[] }) {
  const add = useChange('operations');
  const changing = useIsChanging();
  const masks = findings.flatMap((finding) => finding.mask ?? []);
  const button = (title: string, pipeline: string, find: string) => (
    <Button
      disabled={changing}
      onClick={() => add.mutate({ type: 'add', entry: 'mask', values: { find }, pipeline })}
    >
      {title}
    </Button>
  );
  return (
    <>
      {findings.map(({ text, mask }) => (
        <Notice
          key={text}
          tone="attention"
          action={mask && button(mask.title, mask.pipeline, mask.find)}
        >
          {sentence(text)}
        </Notice>
      ))}
      {[...new Set(masks.map((mask) => mask.pipeline))].map((pipeline) => {
        const kinds = masks.filter((mask) => mask.pipeline === pipeline).map((mask) => mask.find);
        const title = `Mask all ${kinds.length} kinds in ${pipeline} with one step`;
        return (
          kinds.length > 1 && <div key={pipeline}>{button(title, pipeline, kinds.join())}</div>
        );
      })}
      <Refusal error={add.error} />
    </>
  );
}
