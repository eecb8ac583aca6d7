import type { FleetPin } from '../api/types';
import { Time } from '../ui/Time';

/** Names no hash: the pin's revision can be another team's commit, and the status has the fleet's own. */
export function PinNote({ pin }: { pin: FleetPin }) {
  return (
    <p>
      Reverted{pin.expedited && ' (expedited)'} and pinned by {pin.pinnedByName ?? pin.pinnedBy}{' '}
      <Time at={pin.pinnedAt} />: “{pin.reason}”
    </p>
  );
}
