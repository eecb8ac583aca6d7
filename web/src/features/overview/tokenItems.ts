import type { ApiToken, EnrollmentToken } from '../../shared/api/types';
import { relativeText } from '../../shared/lib/time';
import { endsSoon } from '../../shared/lib/tokens';
import type { Item } from './attention';

/** Tokens that programs or agents use, and that end soon. */
export function tokenItems(tokens: readonly (ApiToken | EnrollmentToken)[], now: number): Item[] {
  return tokens
    .filter((token) => endsSoon(token, now))
    .map(({ id, name, expiresAt = '' }) => ({
      id: `token ${id}`,
      tone: 'attention',
      text: `Token ${name} is in use and expires ${relativeText(Date.parse(expiresAt), now)}`,
      to: '/tokens',
      link: 'Open Tokens',
    }));
}
