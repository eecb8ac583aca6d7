import { describe, expect, it } from 'vitest';
import { fullState } from '../../../test-support/fake-api/data.mjs';
import type { AgentDetail, AgentEvent } from '../../shared/api/types';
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
    ['edge-ber-001', 'ok', /^Up to date with Git/],
  ])('of %s is %s', (host, tone, text) => {
    const cause = causeOf(agent(host));
    expect(cause.tone).toBe(tone);
    expect(cause.text).toMatch(text);
  });

  it('does not call an agent of a pinned fleet up to date with Git', () => {
    const pinned = agent('edge-ber-001');
    pinned.revisionChoice = { source: 'pinned', revision: 'r1', message: 'fleet edge is pinned' };
    expect(causeOf(pinned).text).toMatch(/^Fleet edge is pinned/);
  });

  it('puts a failed configuration before being offline, and that before bad health', () => {
    const failed = agent('gw-fra-003');
    failed.agent.connection = { status: 'offline', cause: 'network' };
    expect(causeOf(failed).tone).toBe('failed');
    const sick = agent('win-ber-009');
    sick.agent.connection = { status: 'offline', cause: 'replica_stopped' };
    expect(causeOf(sick).tone).toBe('offline');
  });

  it('says why a new agent does not get the active revision, until Git changes', () => {
    const time = '2026-05-01T12:00:00Z';
    const message = 'the agent gets the last good revision r1';
    const waiting = agent('edge-ber-001');
    waiting.configSync = 'drift';
    waiting.agent.assignment.assignedAt = time;
    const event: AgentEvent = {
      id: 1,
      agentId: waiting.summary.id,
      type: 'config_withheld',
      severity: 'warning',
      time,
      message,
    };
    expect(causeOf(waiting, [event]).text).toMatch(/last good revision r1/);
    waiting.agent.assignment.assignedAt = '2026-05-02T12:00:00Z';
    expect(causeOf(waiting, [event]).text).toMatch(/waiting to roll out/);
  });

  it('says that nothing is managed when that is all there is to say', () => {
    expect(causeOf(agent('updater-fra-001')).tone).toBe('unknown');
  });
});
