import type { Stats } from '../../shared/api/types';
import { relativeText } from '../../shared/lib/time';
import type { Item } from './attention';

/** Tokens that programs or agents use, and that end soon. */
export function tokenItems(tokens: Stats['expiringTokens'], now: number): Item[] {
  return tokens.map(({ id, name, expiresAt }) => ({
    id: `token ${id}`,
    tone: 'attention',
    text: `Token ${name} is in use and expires ${relativeText(Date.parse(expiresAt), now)}`,
    to: '/tokens',
    link: 'Open Tokens',
  }));
}
