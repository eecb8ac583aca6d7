import { describe, expect, it } from 'vitest';
import { refusalOf } from './permissions';
import type { Me } from './types';

const OPERATOR: Me = {
  type: 'user',
  id: '1',
  name: 'Alice',
  role: 'operator',
  authMethod: 'oidc',
  permissions: ['agents:operate', 'gitops:sync'],
};

describe('refusalOf', () => {
  it('lets an operator of all fleets do everything of the role', () => {
    expect(refusalOf(OPERATOR, 'agents:operate', { allowed: true, fleet: 'a' })).toBeUndefined();
    expect(refusalOf(OPERATOR, 'gitops:sync')).toBeUndefined();
  });

  it('says to whom other fleets belong', () => {
    const limited = { ...OPERATOR, fleets: { changes: ['shops'] } };
    const of = (fleet: string) => refusalOf(limited, 'agents:operate', { allowed: true, fleet });
    expect(of('shops')).toBeUndefined();
    expect(of('edge')).toBe('You can only change shops.');
    expect(refusalOf(limited, 'gitops:sync')).toBe(
      'This affects all fleets. You can only change shops.',
    );
  });
});
