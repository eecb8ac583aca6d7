import type { Rollout, RolloutPolicy } from '../api/types';
import { plural } from './numbers';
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
export function duration(value: unknown): string {
  return text(value).replace(/(?<=[hm])0[ms]/g, '');
}

type DataFlowRules = {
  enabled: boolean;
  maxFailedPercent: number;
  maxRefusedPercent: number;
  maxVolumeDropPercent: number;
  failOnStalledQueue: boolean;
  failOnMissingReports: boolean;
  /** These four are absent at their defaults. */
  maxIncreaseFactor?: number;
  pauseOnNewWarnings?: boolean;
  onInconclusive?: 'continue' | 'pause';
  onUndeclaredEffect?: 'continue' | 'pause';
};

/** The server sends the rules only if they differ from the defaults. */
function dataFlowFacts(rules: DataFlowRules | undefined): PolicyFacts['facts'] {
  if (!rules) return [];
  const factor = rules.maxIncreaseFactor;
  const allowed = [
    `${rules.maxFailedPercent} % failed`,
    `${rules.maxRefusedPercent} % refused`,
    `${rules.maxVolumeDropPercent} % less volume`,
    factor !== undefined && (factor === 0 ? 'any increase' : `a ${factor}× increase`),
    rules.pauseOnNewWarnings === false && 'new warnings',
    !rules.failOnStalledQueue && 'a stalled queue',
    !rules.failOnMissingReports && 'missing reports',
  ].filter(Boolean);
  const clauses = [
    `allows ${allowed.join(', ')}`,
    rules.onInconclusive === 'pause' && 'pauses if inconclusive',
    rules.onUndeclaredEffect === 'pause' && 'pauses on an undeclared effect',
  ].filter(Boolean);
  return [['Data flow check', rules.enabled ? clauses.join('; ') : 'off']];
}

export function policyFacts(policy: Rollout['policy']): PolicyFacts {
  const threshold = (policy.failureThreshold ?? {}) as Record<string, unknown>;
  const limits = [
    Number(threshold.maxFailed) > 0 ? plural(Number(threshold.maxFailed), 'failure') : '',
    Number(threshold.maxFailedPercent) > 0 ? `${threshold.maxFailedPercent} % failures` : '',
  ].filter(Boolean);
  const windows = (policy.maintenanceWindows ?? []) as MaintenanceWindow[];
  const freezes = (policy.freezes ?? []) as { name: string }[];
  const concurrent = Number(policy.maxConcurrent);
  const concurrency = concurrent > 0 ? plural(concurrent, 'agent') : 'unlimited';
  return {
    path: text(policy.path),
    commit: text(policy.commit),
    windows,
    defaultZone: text(policy.defaultTimezone),
    facts: [
      ['Concurrency', policy.oneAtATime ? '1 agent, also in rollbacks' : concurrency],
      ['Bake time', duration(policy.healthWait)],
      ['Apply timeout', duration(policy.applyTimeout)],
      ['Offline agents', `skipped after ${duration(policy.offlineGracePeriod)}`],
      ['Stops at', limits.length > 0 ? `${limits.join(' or ')} in a wave` : 'no failure limit'],
      ['On failure', text(policy.onFailure) === 'rollback' ? 'rolls back' : 'pauses'],
      ...(policy.rollbackFailedAgents
        ? [['Failed agents', 'get their previous configuration at once'] as [string, string]]
        : []),
      ...dataFlowFacts(policy.dataFlow as DataFlowRules | undefined),
      ...(policy.differentPerson ||
      (policy.approval as { differentPerson?: boolean } | undefined)?.differentPerson
        ? [['Approval', 'by someone other than the author'] as [string, string]]
        : []),
      [
        'Maintenance windows',
        windows.length > 0 ? windows.map(windowText).join('; ') : 'none (any time)',
      ],
      ...(freezes.length > 0
        ? [['Freezes', freezes.map((freeze) => freeze.name).join(', ')] as [string, string]]
        : []),
    ],
  };
}

/** A wave of a policy in words: its size and its gates. */
export function waveText(wave: RolloutPolicy['waves'][number]): string {
  const checks = (wave.checks ?? []) as { name: string }[];
  return (
    [
      wave.selector ? 'agents that match its selector' : '',
      wave.count ? `up to ${plural(Number(wave.count), 'agent')}` : '',
      wave.percent ? `up to ${text(wave.percent)} % of agents` : '',
      wave.splitAbovePercent ? `split above ${text(wave.splitAbovePercent)} %` : '',
      wave.requireApproval ? 'requires approval' : '',
      checks.length > 0 ? `checks: ${checks.map((check) => check.name).join(', ')}` : '',
    ]
      .filter(Boolean)
      .join(', ') || 'all remaining agents'
  );
}
