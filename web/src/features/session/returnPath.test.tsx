import { renderHook } from '@testing-library/react';
import { expect, it } from 'vitest';
import { useReturnPath } from './returnPath';

const visit = (search: string) =>
  renderHook(() => useReturnPath(new URLSearchParams(search))).result.current;

it('keeps the page that was asked for through refused sign-ins, and no longer', () => {
  expect(visit('return=/rollouts/7')).toBe('/rollouts/7');
  expect(visit('error=access_denied')).toBe('/rollouts/7');
  expect(visit('error=oidc_error')).toBe('/rollouts/7');
  expect(visit('')).toBe('/');
  expect(visit('error=access_denied')).toBe('/');
});
