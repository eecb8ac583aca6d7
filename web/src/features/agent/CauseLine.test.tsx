import { describe, expect, it } from 'vitest';
import { fullState } from '../../../test-support/fake-api/data.mjs';
import { historyOf, PRODUCTION, STAGING } from '../../../test-support/fake-api/history.mjs';
import type { AgentDetail } from '../../shared/api/types';
import { causeOf } from './CauseLine';

function agent(host: string): AgentDetail {
  for (const { detail } of fullState().agents.values()) {
    if (detail.summary.hostname === host) return detail;
  }
  throw new Error(`no agent ${host}`);
}

describe('the cause line', () => {
  it.each([
    ['gw-fra-003', 'failed', /^Configuration failed/],
    ['win-ber-009', 'failed', /^Unhealthy: exporter:otlp_http/],
    ['edge-ham-012', 'attention', /^Running configuration differs/],
    ['lab-ber-001', 'failed', /^No configuration: fleets edge and gateways both match/],
    ['k8s-node-fra-002', 'progressing', /^Applying configuration 607f7dc1/],
    ['edge-ber-001', 'unknown', /^Runs its desired configuration/],
  ])('of %s is %s', (host, tone, text) => {
    const cause = causeOf(agent(host));
    expect(cause.tone).toBe(tone);
    expect(cause.text).toMatch(text);
  });

  it.each([
    ['edge', 'ok', /^Runs “Keep fewer host metrics”; up to date/],
    [PRODUCTION, 'attention', /2 commits behind, because/],
    [STAGING, 'failed', /^Runs “Turn off compression”; exports/],
  ])('of an agent that is in sync with %s is %s', (fleet, tone, text) => {
    const synced = agent('edge-ber-001');
    synced.summary.revisionStatus = historyOf(fleet).revisionStatus;
    expect(causeOf(synced)).toMatchObject({ tone, text: expect.stringMatching(text) });
  });

  it('puts a failed configuration before being offline, and that before bad health', () => {
    const failed = agent('gw-fra-003');
    failed.agent.connection = { status: 'offline', cause: 'network' };
    expect(causeOf(failed).tone).toBe('failed');
    const sick = agent('win-ber-009');
    sick.agent.connection = { status: 'offline', cause: 'replica_stopped' };
    expect(causeOf(sick).tone).toBe('offline');
  });

  it('says why a new agent has no configuration, and not that it is unhealthy without one', () => {
    const waiting = agent('win-ber-009');
    waiting.configSync = 'drift';
    waiting.summary.revisionStatus = historyOf(PRODUCTION).revisionStatus;
    expect(causeOf(waiting).text).toMatch(/^Unhealthy/);
    delete waiting.agent.assignment.desiredConfigHash;
    expect(causeOf(waiting).text).toMatch(/behind, because/);
  });

  it('says that nothing is managed when that is all there is to say', () => {
    expect(causeOf(agent('updater-fra-001')).tone).toBe('unknown');
  });
});
