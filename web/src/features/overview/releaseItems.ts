import type { ReleaseSummary } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import type { Item } from './attention';

/** The newest release, when it breaks something and nobody has said that it was read. */
export function releaseItems(releases: readonly ReleaseSummary[]): Item[] {
  return releases
    .filter(
      ({ isLatest, breakingCount, acknowledgedAt }) =>
        isLatest && breakingCount > 0 && !acknowledgedAt,
    )
    .map(({ distribution, version, breakingCount }) => ({
      id: `release ${version}`,
      tone: 'attention',
      text: `${distribution} ${version} is out`,
      to: `/releases/${distribution}/${version}`,
      link: 'Review',
      details: `It has ${plural(breakingCount, 'breaking change')}.`,
    }));
}
