import { Link } from 'react-router';
import type { RolloutSummary } from '../../shared/api/types';
import { Panel } from '../../shared/ui/Panel';
import { RolloutList } from '../../shared/ui/RolloutList';

/** Rollouts that are named; their page has the rest. */
const NAMED = 5;

/** What moves now; nothing is shown while nothing does. */
export function RolloutsPanel({ rollouts }: { rollouts: readonly RolloutSummary[] }) {
  if (rollouts.length === 0) return null;
  return (
    <Panel
      title="Rollouts"
      note={`${rollouts.length} active`}
      actions={<Link to="/rollouts">Show all</Link>}
      flush
    >
      <RolloutList rollouts={rollouts.slice(0, NAMED)} />
    </Panel>
  );
}
