import { useQueries, useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { fleetListQuery } from '../../shared/api/queries/fleets';
import { releaseListQuery } from '../../shared/api/queries/releases';
import { DEFAULT_DISTRIBUTION } from '../../shared/ui/ReleaseTabs';
import styles from './InstallPage.module.css';

/** Warns that the server cannot read the releases which a new host needs. */
export function ReleaseCheckNotice({ fleet }: { fleet: string }) {
  const fleets = useQuery(fleetListQuery).data?.items ?? [];
  const distributions = fleets
    .filter((each) => fleet === '' || each.fleet.name === fleet)
    .map((each) => each.fleet.collector.distribution ?? DEFAULT_DISTRIBUTION);
  // The supervisor is an upstream release, whichever collector the fleet has.
  const names = new Set([DEFAULT_DISTRIBUTION, ...distributions]);
  const results = useQueries({ queries: [...names].map(releaseListQuery) });
  const problems = new Set(
    results.flatMap(({ data }) => {
      if (data?.source.enabled === false) return ['releases.enabled is false'];
      return data?.source.problem ?? [];
    }),
  );
  if (problems.size === 0) return null;
  return (
    <p className={styles.releaseCheck} role="status">
      <strong>The server can't check for releases:</strong> {[...problems].join('; ')}. Until it
      can, hosts install only versions that it already knows. See{' '}
      <Link to="/releases">Releases</Link>.
    </p>
  );
}
