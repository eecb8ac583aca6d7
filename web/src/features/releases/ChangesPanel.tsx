import { useQuery } from '@tanstack/react-query';
import { useSearchParams } from 'react-router';
import { comparisonQuery, releaseListQuery } from '../../shared/api/queries/releases';
import type { Release, ReleaseChange } from '../../shared/api/types';
import { compareVersions } from '../../shared/lib/versions';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { ChangeList } from './ChangeList';
import styles from './Releases.module.css';

/** What the release changes, or everything on the way from an older one. */
export function ChangesPanel({ release }: { release: Release }) {
  const { distribution, version } = release;
  const [search, setSearch] = useSearchParams();
  const from = search.get('from') ?? '';
  const releases = useQuery(releaseListQuery(distribution)).data?.items ?? [];
  const older = releases.filter((each) => compareVersions(each.version, version) < 0);
  return (
    <div className={styles.stack}>
      <label className={styles.from}>
        Upgrading from{' '}
        <select
          value={from}
          onChange={({ target }) =>
            setSearch(target.value ? { from: target.value } : {}, { replace: true })
          }
        >
          <option value="">the previous release</option>
          {older.map((each) => (
            <option key={each.version}>{each.version}</option>
          ))}
        </select>
      </label>
      {from ? (
        <Between distribution={distribution} from={from} to={version} />
      ) : (
        <Changes
          breaking={release.breakingChanges}
          deprecations={release.deprecations}
          problems={release.changelogProblem ? [release.changelogProblem] : []}
        />
      )}
    </div>
  );
}

function Between({ distribution, from, to }: { distribution: string; from: string; to: string }) {
  const comparison = useQuery(comparisonQuery(distribution, from, to));
  return (
    <QueryState query={comparison} what="the changes" skeleton={<Skeleton lines={8} />}>
      {({ breakingChanges, deprecations, problems }) => (
        <Changes
          breaking={breakingChanges}
          deprecations={deprecations}
          problems={problems}
          showVersion
        />
      )}
    </QueryState>
  );
}

function Changes({
  breaking,
  deprecations,
  problems,
  showVersion = false,
}: {
  breaking: readonly ReleaseChange[];
  deprecations: readonly ReleaseChange[];
  problems: readonly string[];
  showVersion?: boolean;
}) {
  const hits = breaking.filter(({ agents }) => agents > 0).length;
  return (
    <>
      {problems.map((problem) => (
        <p key={problem} className={styles.problem}>
          There may be more changes: {problem}.
        </p>
      ))}
      <Panel
        title="Breaking changes"
        note={
          breaking.length > 0 ? `${hits} of ${breaking.length} affecting your fleets` : undefined
        }
      >
        {breaking.length === 0 ? (
          <p>None known.</p>
        ) : (
          <ChangeList changes={breaking} showVersion={showVersion} />
        )}
      </Panel>
      {deprecations.length > 0 && (
        <Panel title="Deprecations" note="will break in a future release">
          <ChangeList changes={deprecations} showVersion={showVersion} />
        </Panel>
      )}
    </>
  );
}
