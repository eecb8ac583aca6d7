import { Link } from 'react-router';
import type { AgentFacets, VersionCount } from '../../shared/api/types';
import { agentsLink, countOf, valueLabel } from '../../shared/lib/facets';
import { countText, plural } from '../../shared/lib/numbers';
import { compareVersions } from '../../shared/lib/versions';
import { Panel } from '../../shared/ui/Panel';
import styles from './VersionPanel.module.css';

const SHOWN = 6;

/** The newest versions of collectors with their counts; what is older is one row. */
export function VersionPanel({
  versions,
  facets,
}: {
  versions: readonly VersionCount[];
  facets: AgentFacets;
}) {
  const without = countOf(facets, 'updater', 'none');
  return (
    <Panel title="Collector versions">
      <VersionBars versions={versions} />
      {without > 0 && without < facets.total && (
        <p className={styles.none}>
          <Link to={agentsLink({ updater: 'none' })}>{plural(without, 'collector')}</Link>{' '}
          {without === 1 ? 'has' : 'have'} no updater.
        </p>
      )}
    </Panel>
  );
}

function VersionBars({ versions }: { versions: readonly VersionCount[] }) {
  const all = [...versions].sort((a, b) => compareVersions(b.version, a.version));
  const shown = all.length > SHOWN ? all.slice(0, SHOWN - 1) : all;
  const older = all.slice(shown.length);
  const rest = older.reduce((sum, { count }) => sum + count, 0);
  const largest = Math.max(1, rest, ...shown.map(({ count }) => count));
  if (all.length === 0)
    return <p className={styles.none}>No collector has reported a version yet.</p>;
  return (
    <ul className={styles.versions}>
      {shown.map(({ version, count }) => (
        <li key={version}>
          <Link to={agentsLink({ version })} className={styles.row}>
            <Bar name={valueLabel('version', version)} count={count} largest={largest} />
          </Link>
        </li>
      ))}
      {rest > 0 && (
        <li className={styles.row}>
          <Bar name={`older (${older.length})`} count={rest} largest={largest} />
        </li>
      )}
    </ul>
  );
}

function Bar({ name, count, largest }: { name: string; count: number; largest: number }) {
  return (
    <>
      <span className={styles.name}>{name}</span>
      <span className={styles.track} aria-hidden="true">
        <span className={styles.bar} style={{ width: `${(count / largest) * 100}%` }} />
      </span>
      <span className={styles.count}>{countText(count)}</span>
    </>
  );
}
