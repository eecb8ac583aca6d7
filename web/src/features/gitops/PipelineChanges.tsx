import type { GitopsPlanFleet } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import { MaskingChanges } from '../../shared/ui/MaskingChanges';

type Props = NonNullable<GitopsPlanFleet['pipelines']>;

/** Files that are sent again are among the restart costs. */
export function PipelineChanges({ changes, masking, omittedChanges, uncheckedAgents }: Props) {
  return (
    <>
      <MaskingChanges changes={masking} />
      {changes
        .filter(({ kind }) => kind !== 'sent_again')
        .map(({ message, agents }) => (
          <p key={message}>
            <strong>Pipelines of {plural(agents, 'agent')}:</strong> {message}.
          </p>
        ))}
      {omittedChanges > 0 && <p>And {plural(omittedChanges, 'more pipeline change')}.</p>}
      {uncheckedAgents > 0 && (
        <p>Pipelines were not compared for {plural(uncheckedAgents, 'agent')}.</p>
      )}
    </>
  );
}
