import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { commitListQuery } from '../api/queries/commits';
import type { CommitSummary } from '../api/types';
import { Commits } from '../history/Commits';
import { commitName, shortRevision } from '../lib/gitops';
import { plural } from '../lib/numbers';
import { sentence } from '../lib/sentence';
import { stageStatus } from '../lib/stages';
import { type StatusWord, syncResultStatus } from '../lib/status';
import styles from './CommitList.module.css';
import { EmptyState } from './EmptyState';
import { Panel } from './Panel';
import { QueryState, Skeleton } from './QueryState';
import { Status } from './Status';
import { Time } from './Time';

/** Fleets that a row names. */
const NAMED = 3;

export function CommitList({ commits }: { commits: readonly CommitSummary[] }) {
  return (
    <ol>
      {commits.map((commit) => (
        <li key={commit.sha} className={styles.commit}>
          <div className={styles.body}>
            <Link to={`/commits/${commit.sha}`} data-row>
              {commitName(commit)}
            </Link>
            <p>{detailsOf(commit)}</p>
            {commit.blockedBy && !commit.shippedWith && <p>{sentence(commit.blockedBy.text)}</p>}
            <SyncedTogether commit={commit} listed={commits} />
          </div>
          <span className={styles.marks}>
            <Warnings commit={commit} />
            {commit.rolloutResults?.map((result) => (
              <Status
                key={`${result.status} ${result.regression}`}
                status={resultStatus(result)}
                variant="quiet"
              />
            ))}
            {(commit.active || commit.result !== 'applied') && (
              <Status status={commitStatus(commit)} variant="quiet" />
            )}
            <Time at={commit.syncedAt} />
          </span>
        </li>
      ))}
    </ol>
  );
}

/** The commits that arrived in the same sync and have no row of their own. */
function SyncedTogether({
  commit,
  listed,
}: {
  commit: CommitSummary;
  listed: readonly CommitSummary[];
}) {
  const others = (commit.commits ?? []).filter(
    ({ sha }) => !listed.some((each) => sha === (each.lastChange ?? each.sha)),
  );
  return others.length > 0 && <Commits commits={others.slice(0, RECENT)} total={others.length} />;
}

/** Only new warnings get a colour. */
function Warnings({ commit: { warnings, newWarnings = warnings } }: { commit: CommitSummary }) {
  if (newWarnings === 0) return warnings > 0 && <span>{plural(warnings, 'old warning')}</span>;
  return (
    <Status
      status={{ tone: 'attention', word: plural(newWarnings, 'new warning') }}
      variant="quiet"
    />
  );
}

function resultStatus({
  status,
  regression,
  rollouts,
}: NonNullable<CommitSummary['rolloutResults']>[number]): StatusWord {
  const { tone, word } = stageStatus(status);
  const count = plural(rollouts, 'rollout');
  return regression
    ? { tone: 'failed', word: `Regression after ${count}` }
    : { tone, word: `${count} ${word.toLowerCase()}` };
}

function detailsOf({ sha, author, fleets, changedObjects }: CommitSummary): string {
  const some = (names: readonly string[]) =>
    names.slice(0, NAMED).join(', ') +
    (names.length > NAMED ? ` and ${names.length - NAMED} more` : '');
  return [
    author && `${sha.slice(0, 7)} by ${author}`,
    changedObjects.length > 0 && `changed ${some(changedObjects)}`,
    fleets.length > 0 && `affects ${some(fleets)}`,
  ]
    .filter(Boolean)
    .join(' · ');
}

/** What the server did with the commit. Never green, because that says nothing about the hosts. */
export function commitStatus({ active, result, shippedWith }: CommitSummary): StatusWord {
  const applied = syncResultStatus('applied');
  if (active) return { ...applied, word: 'Active revision' };
  if (shippedWith) return { ...applied, word: `Shipped with ${shortRevision(shippedWith)}` };
  return result === 'invalid' ? { tone: 'failed', word: 'Rejected' } : syncResultStatus(result);
}

const RECENT = 10;

/** The commits that changed what a fleet or blueprint renders; `object` is a key such as `Fleet/edge`. */
export function CommitsPanel({
  object,
  className,
}: {
  object: string;
  className?: string | undefined;
}) {
  const commits = useQuery(commitListQuery({ object, limit: RECENT }));
  return (
    <Panel
      title="Git history"
      note="includes inherited blueprints and the inventory"
      actions={<Link to={`/commits?${new URLSearchParams({ object })}`}>All commits</Link>}
      className={className}
      flush
    >
      <QueryState query={commits} what="the commits" skeleton={<Skeleton lines={4} />}>
        {({ items }) =>
          items.length === 0 ? (
            <EmptyState icon="git" title="No recent changes" />
          ) : (
            <CommitList commits={items} />
          )
        }
      </QueryState>
    </Panel>
  );
}
