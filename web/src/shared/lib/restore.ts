import type { SystemInfo } from '../api/types';

/** Whether a hold or a `myriarchd` command stopped the changes, as happens after a restore. */
export function mayFollowRestore(stop: SystemInfo['readOnly']): boolean {
  return stop.enabled && stop.by === 'system';
}
