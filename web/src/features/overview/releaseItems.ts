import type { ReleaseSummary } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import type { Item } from './attention';

/** The newest release, when it breaks something and nobody has said that it was read. */
export function releaseItems(release: ReleaseSummary | undefined): Item[] {
  if (!release || release.breakingCount === 0 || release.acknowledgedAt) return [];
  const { distribution, version, breakingCount } = release;
  return [
    {
      id: `release ${version}`,
      tone: 'attention',
      text: `${distribution} ${version} is out`,
      to: `/releases/${distribution}/${version}`,
      link: 'Review',
      details: `It has ${plural(breakingCount, 'breaking change')}.`,
    },
  ];
}
