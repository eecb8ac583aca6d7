import { Link } from 'react-router';
import type { RolloutSummary } from '../../shared/api/types';
import { needsPerson } from '../../shared/lib/rollouts';
import { Panel } from '../../shared/ui/Panel';
import { RolloutList } from '../../shared/ui/RolloutList';

/** Rollouts that are named; their page has the rest. */
const NAMED = 5;

/** What moves now; nothing is shown while nothing does. A stopped rollout is under “Needs attention”. */
export function RolloutsPanel({ active }: { active: readonly RolloutSummary[] }) {
  const rollouts = active.filter(
    (each) => each.status === 'waiting_approval' || !needsPerson(each),
  );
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
