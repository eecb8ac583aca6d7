import { expect, it } from 'vitest';
import { followers } from './approvals';

const wave = (total: number, requireApproval = false) => ({ requireApproval, counts: { total } });

it('counts the agents up to the next approval, also that of an empty wave', () => {
  const waves = [wave(1), wave(2, true), wave(10), wave(20), wave(0, true), wave(100)];
  expect(followers(waves, 1)).toBe(30);
  expect(followers(waves, 5)).toBe(0);
});
