import type { Rollout } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import { type MaintenanceWindow, windowText } from './windows';

/** The rules of a rollout in words. The policy has the fields of a RolloutPolicy in Git. */
export type PolicyFacts = {
  /** File and revision; neither for the policy that the server has built in. */
  path: string;
  commit: string;
  facts: [name: string, value: string][];
  windows: readonly MaintenanceWindow[];
  defaultZone: string;
};

function text(value: unknown): string {
  return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
}

/** `10m0s` of the server as `10m`. */
function duration(value: unknown): string {
  return text(value).replace(/(?<=[hm])0[ms]/g, '');
}

export function policyFacts(policy: Rollout['policy']): PolicyFacts {
  const threshold = (policy.failureThreshold ?? {}) as Record<string, unknown>;
  const limits = [
    Number(threshold.maxFailed) > 0 ? plural(Number(threshold.maxFailed), 'failure') : '',
    Number(threshold.maxFailedPercent) > 0 ? `${threshold.maxFailedPercent}% failures` : '',
  ].filter(Boolean);
  const windows = (policy.maintenanceWindows ?? []) as MaintenanceWindow[];
  const freezes = (policy.freezes ?? []) as { name: string }[];
  const concurrent = Number(policy.maxConcurrent);
  return {
    path: text(policy.path),
    commit: text(policy.commit),
    windows,
    defaultZone: text(policy.defaultTimezone),
    facts: [
      ['Concurrency', concurrent > 0 ? plural(concurrent, 'agent') : 'unlimited'],
      ['Health wait', duration(policy.healthWait)],
      ['Apply timeout', duration(policy.applyTimeout)],
      ['Offline agents', `skipped after ${duration(policy.offlineGracePeriod)}`],
      ['Stops at', limits.length > 0 ? `${limits.join(' or ')} in a wave` : 'no failure limit'],
      ['On failure', text(policy.onFailure) === 'rollback' ? 'rolls back' : 'pauses'],
      ...((policy.approval as { differentPerson?: boolean } | undefined)?.differentPerson
        ? [['Approval', 'by someone other than the author'] as [string, string]]
        : []),
      ['Windows', windows.length > 0 ? windows.map(windowText).join('; ') : 'none (any time)'],
      ...(freezes.length > 0
        ? [['Freezes', freezes.map((freeze) => freeze.name).join(', ')] as [string, string]]
        : []),
    ],
  };
}
