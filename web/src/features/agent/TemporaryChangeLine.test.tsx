import { describe, expect, it } from 'vitest';
import { describeChange } from './TemporaryChangeLine';

const tap = {
  id: 'c',
  agentId: 'a',
  kind: 'tap',
  pipeline: 'logs/app',
  position: 'after',
  state: 'active',
  message: '',
  requestedBy: 'on-call',
  createdAt: '2026-05-01T12:00:00.000Z',
  endsAt: '2026-05-01T12:01:00.000Z',
  oneIn: 1,
  records: 0,
  bytes: 0,
  maxRecords: 1000,
  maxBytes: 1000,
  onHost: true,
} as const;

describe('a temporary change', () => {
  it('names its pipeline and its requester while it collects', () => {
    const { text, next } = describeChange(tap);
    expect(text).toBe('A tap of logs/app after its processors is active');
    expect(next).toContain('Only on-call');
  });

  it('says what delays its removal', () => {
    expect(
      describeChange({ ...tap, kind: 'debug', state: 'ended', removalWaitsFor: 'a freeze' }),
    ).toEqual({
      text: 'A debug log has finished and is still on the host',
      next: 'The restart that removes it is waiting: a freeze.',
    });
  });
});
