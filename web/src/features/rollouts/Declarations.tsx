import type { Rollout } from '../../shared/api/types';

type Declaration = NonNullable<Rollout['declarations']>[number];

function effectText({ effect, factor, minFactor, maxFactor, mayBeIdle }: Declaration) {
  if (factor !== undefined) return `about ${String(factor)} times the items`;
  if (effect === 'between') return `${String(minFactor)} to ${String(maxFactor)} times the items`;
  if (effect === 'fewer' || effect === 'more') return `${effect} items`;
  return mayBeIdle ? `${effect}, may be idle` : effect;
}

/** The effects that Git declares for a rollout; nothing when there are none. */
export function Declarations({
  fleet,
  declarations,
}: {
  fleet: string;
  declarations: Rollout['declarations'];
}) {
  if (!declarations?.length) return null;
  return (
    <div>
      <strong>Declared effects in {fleet}</strong>: what a Change object in Git says is intended
      <ul>
        {declarations.map((entry) => (
          <li key={JSON.stringify(entry)}>
            {entry.kind} <code>{entry.component}</code>
            {entry.signal && `, ${entry.signal}`}: {effectText(entry)} (
            <code>
              {entry.file}:{entry.line}
            </code>
            )
          </li>
        ))}
      </ul>
    </div>
  );
}
