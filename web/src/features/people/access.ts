import type { User } from '../../shared/api/types';

type Scope = NonNullable<User['fleets']>;

/** A limit to fleets as a form holds it. */
export type Limit = { names: string; readAll: boolean };

export const namesIn = (text: string) => text.split(/[\s,]+/).filter((name) => name !== '');

export function limitOf(scope: Scope | undefined): Limit {
  return {
    names: (scope?.changes ?? scope?.sees ?? []).join(', '),
    readAll: scope !== undefined && scope.sees === undefined,
  };
}

/** An empty scope means all fleets. */
export function scopeOf({ names, readAll }: Limit): Scope {
  const fleets = namesIn(names);
  if (fleets.length === 0) return {};
  return readAll ? { changes: fleets } : { sees: fleets };
}

/** Such as "operator for edge, can view all". */
export function accessText({ role, fleets }: Pick<User, 'role' | 'fleets'>): string {
  if (!fleets) return role;
  const { names, readAll } = limitOf(fleets);
  const seen = readAll ? 'all' : fleets.sees?.join(', ');
  return `${role} for ${names || 'no fleet'}${seen === names ? '' : `, can view ${seen}`}`;
}
