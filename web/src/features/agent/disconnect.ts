import type { AgentDetail } from '../../shared/api/types';
import { assertNever } from '../../shared/lib/assertNever';

/** Why a connection ended, in words. */
export function disconnectText(
  cause: NonNullable<AgentDetail['agent']['connection']['cause']>,
): string {
  switch (cause) {
    case 'agent':
      return 'disconnected cleanly';
    case 'network':
      return 'connection lost';
    case 'replica_stopped':
      return 'its server replica shut down or rebalanced';
    case 'replica_lost':
      return 'its server replica went down';
    default:
      return assertNever(cause);
  }
}
