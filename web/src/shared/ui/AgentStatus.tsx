import type { AgentSummary } from '../api/types';
import { healthStateStatus, syncStateStatus } from '../lib/status';
import { Status } from './Status';

type Props = { agent: AgentSummary; variant?: 'plain' | 'quiet' | 'pill' };

/** Whether the collector works, regardless of its configuration. */
export function HealthStatus({ agent, variant = 'plain' }: Props) {
  return <Status status={healthStateStatus(agent.healthState)} variant={variant} />;
}

/** Whether the collector runs what Git declares, regardless of its health. */
export function SyncStatus({ agent, variant = 'plain' }: Props) {
  return <Status status={syncStateStatus(agent.syncState)} variant={variant} />;
}
