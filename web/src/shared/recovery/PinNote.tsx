import type { FleetPin } from '../api/types';
import { Time } from '../ui/Time';

export const PIN =
  'A pinned fleet gets no new commits until Git no longer has the change, or you unpin it.';

/** Names no hash: the pin's revision can be another team's commit, and the status has the fleet's own. */
export function PinNote({ pin }: { pin: FleetPin }) {
  return (
    <p>
      Pinned{pin.expedited && ' (expedited)'} by {pin.pinnedByName ?? pin.pinnedBy}{' '}
      <Time at={pin.pinnedAt} />: “{pin.reason}”. {PIN}
    </p>
  );
}
