import { expect, it } from 'vitest';
import { policyFacts } from './policy';

it('saysTheRulesInWords', () => {
  const { facts } = policyFacts({
    maxConcurrent: 0,
    applyTimeout: '1h0m0s',
    failureThreshold: { maxFailed: 1, maxFailedPercent: 5 },
    onFailure: 'rollback',
    rollbackFailedAgents: true,
    freezes: [{ name: 'year-end' }, { name: 'fridays' }],
    maintenanceWindows: [
      { days: ['sat'], start: '22:00', end: '04:00', timezone: 'Europe/Berlin' },
    ],
  });
  const words = Object.fromEntries(facts);
  expect(words.Concurrency).toBe('unlimited');
  expect(words['Stops at']).toBe('1 failure or 5 % failures in a wave');
  expect(words['Apply timeout']).toBe('1h');
  expect(words['On failure']).toBe('rolls back');
  expect(words['Failed agents']).toBe('get their previous configuration at once');
  expect(words.Freezes).toBe('year-end, fridays');
  expect(words['Maintenance windows']).toBe('sat 22:00–04:00 (Europe/Berlin)');
});

it('names the data flow rules that a policy changes', () => {
  const fact = (dataFlow?: object) =>
    new Map(policyFacts({ dataFlow }).facts).get('Data flow check');
  const rules = {
    enabled: true,
    maxFailedPercent: 5,
    maxRefusedPercent: 1,
    maxVolumeDropPercent: 100,
    failOnStalledQueue: true,
    failOnMissingReports: false,
  };
  expect(fact(rules)).toBe('allows 5 % failed, 1 % refused, 100 % less volume, missing reports');
  expect(
    fact({ ...rules, maxIncreaseFactor: 0, pauseOnNewWarnings: false, onInconclusive: 'pause' }),
  ).toMatch(/any increase, new warnings, missing reports; pauses if inconclusive$/);
  expect(fact({ ...rules, maxIncreaseFactor: 5 })).toContain('a 5× increase');
  expect(fact({ ...rules, onUndeclaredEffect: 'pause' })).toContain('; pauses on an undeclared');
  expect(fact({ ...rules, enabled: false })).toBe('off');
  expect(fact()).toBeUndefined();
});
