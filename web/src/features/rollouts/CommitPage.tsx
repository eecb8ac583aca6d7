import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useParams } from 'react-router';
import { useRefusal } from '../../shared/api/permissions';
import { asApiError } from '../../shared/api/problem';
import { commitQuery } from '../../shared/api/queries/commits';
import { historyOverviewQuery } from '../../shared/api/queries/fleets';
import type { CommitDetail, RolloutSummary } from '../../shared/api/types';
import { Commits } from '../../shared/history/Commits';
import { commitName } from '../../shared/lib/gitops';
import { plural } from '../../shared/lib/numbers';
import { listedStatus } from '../../shared/lib/rollouts';
import { sentence } from '../../shared/lib/sentence';
import { NextStepView } from '../../shared/recovery/NextStepView';
import { AgentMoves } from '../../shared/ui/AgentMoves';
import { Breadcrumb } from '../../shared/ui/Breadcrumb';
import { Button } from '../../shared/ui/Button';
import { CommitLink } from '../../shared/ui/CommitLink';
import { commitStatus } from '../../shared/ui/CommitList';
import { EmptyState } from '../../shared/ui/EmptyState';
import { Hash } from '../../shared/ui/Hash';
import { IssueList } from '../../shared/ui/IssueList';
import { OldWarnings, splitIssues } from '../../shared/ui/OldWarnings';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { RolloutList } from '../../shared/ui/RolloutList';
import { Status } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import { ApproveCommitDialog } from './ApproveCommitDialog';
import { Changes } from './Changes';
import { CommitActions } from './CommitActions';
import { CommitFleets } from './CommitFleets';
import { withOwnFleets } from './ownFleets';
import styles from './RolloutPage.module.css';
import { PERMISSION } from './rolloutActions';

/** One commit: what it changes, its state in each fleet, and the actions on it. */
export default function CommitPage() {
  const { sha = '' } = useParams();
  const detail = useQuery(commitQuery(sha));
  const gone = detail.isError && asApiError(detail.error).status === 404;
  return (
    <>
      <Breadcrumb to="/commits" list="Commits" />
      {gone ? (
        <>
          <PageHeader title="Commit not found" />
          <EmptyState
            icon="search"
            title="The sync history has no such commit"
            action={<Link to="/commits">All commits</Link>}
          >
            The server has not synced it yet, or has removed it with old history. <code>{sha}</code>
          </EmptyState>
        </>
      ) : (
        <QueryState query={detail} what="this commit" skeleton={<Skeleton lines={9} />}>
          {(data) => <View detail={data} sha={sha} />}
        </QueryState>
      )}
    </>
  );
}

function hasFailed(rollout: RolloutSummary): boolean {
  return listedStatus(rollout).tone === 'failed' || rollout.status === 'rolled_back';
}

function View({ detail, sha }: { detail: CommitDetail; sha: string }) {
  const { commit, issues, rollouts } = detail;
  const [approving, setApproving] = useState(false);
  const refused = useRefusal(PERMISSION);
  const waiting = rollouts.filter((rollout) => rollout.status === 'waiting_approval');
  const failed = rollouts.find(hasFailed);
  // The address can name an earlier commit of the same sync.
  const head = commit.lastChange ?? commit.sha;
  const earlier = commit.commits?.find(
    (each) => each.sha.startsWith(sha) && each.sha !== head && each.sha !== commit.sha,
  );
  const own = earlier?.sha ?? head;
  // The page of a sync's last commit also stands for the sync, so it lists all fleets.
  const listed = earlier ? withOwnFleets(detail, own) : detail;
  const fleets = <CommitFleets sha={own} detail={listed} />;
  const { author } = earlier ?? commit;
  const { fresh, old } = splitIssues(issues);
  const applied = commit.result === 'applied';
  // The page begins with what was committed, unless it has to say what went wrong.
  const fleetsFirst = !applied || detail.fleetStates?.some(({ next }) => next.problem);
  const body = commit.message.slice(commit.subject.length).trim();
  return (
    <>
      <PageHeader
        title={commitName(earlier ?? commit)}
        marks={
          <>
            {!applied && <Status status={commitStatus(commit)} variant="pill" />}
            {failed && (
              <Status
                status={{
                  tone: 'failed',
                  word: `${listedStatus(failed).word} in ${failed.fleetName}`,
                }}
                variant="pill"
              />
            )}
          </>
        }
        note={
          <>
            <Hash value={own} what="commit hash" />
            <span>
              {author && `by ${author}, `}
              <Time at={earlier ? commit.syncedAt : commit.time} />
            </span>
            {commit.url && !earlier && (
              <a href={commit.url} target="_blank" rel="noreferrer">
                Open in your Git host
              </a>
            )}
          </>
        }
        actions={
          <>
            {(applied || commit.shippedWith) && (
              <CommitActions key={own} sha={own} detail={withOwnFleets(detail, own)} />
            )}
            {waiting.length > 0 && (
              <Button
                variant={failed ? 'normal' : 'primary'}
                refused={refused}
                onClick={() => setApproving(true)}
              >
                Approve {plural(waiting.length, 'waiting wave')}
              </Button>
            )}
          </>
        }
      />
      <div className={styles.stack}>
        {body && !earlier && <p className={styles.message}>{body}</p>}
        <Blocked commit={commit} />
        {commit.commits && commit.commits.length > 1 && (
          <Panel title="Commits" note="synced together">
            <Commits commits={commit.commits} />
          </Panel>
        )}
        <AgentMoves commit={commit} />
        {fresh.length > 0 && (
          <Panel
            title={applied ? 'New warnings' : 'Issues'}
            note={applied ? 'in this commit' : 'the server did not accept this revision'}
          >
            <IssueList issues={fresh} revision={commit.sha} />
          </Panel>
        )}
        {fleetsFirst && fleets}
        {applied && (
          <div className={detail.stages || fleetsFirst ? styles.stack : styles.review}>
            <Panel title="Changes" note={commit.changedObjects.join(', ') || 'no objects changed'}>
              {rollouts.length > 0 ? (
                <div className={styles.stack}>
                  <OtherCommits sha={own} rollouts={rollouts} />
                  <Changes rollouts={rollouts} />
                </div>
              ) : (
                <p>There is no diff of configurations, because the commit has no rollout.</p>
              )}
            </Panel>
            <div className={styles.stack}>
              {!fleetsFirst && fleets}
              <OtherFleets {...listed} />
            </div>
          </div>
        )}
        <OldWarnings issues={old} revision={commit.sha} />
      </div>
      {approving && (
        <ApproveCommitDialog
          commit={commit}
          waiting={waiting}
          onClose={() => setApproving(false)}
        />
      )}
    </>
  );
}

/** The diff is that of whole rollouts, so a bad line in it can come from another commit. */
function OtherCommits({ sha, rollouts }: { sha: string; rollouts: RolloutSummary[] }) {
  const others = new Map(
    rollouts.flatMap(({ commits = [] }) => commits).map((each) => [each.sha, each]),
  );
  others.delete(sha);
  return (
    others.size > 0 && (
      <div>
        <strong>The diff includes {plural(others.size, 'other commit')}</strong>
        <Commits commits={[...others.values()]} />
      </div>
    )
  );
}

/** Whose file keeps a commit from the fleets, or which later revision brought it to them. */
function Blocked({ commit: { shippedWith, blockedBy, fleets } }: Pick<CommitDetail, 'commit'>) {
  if (shippedWith)
    return (
      <p>
        The server did not accept this revision separately. Its commits shipped with{' '}
        <CommitLink sha={shippedWith} />.
      </p>
    );
  return (
    blockedBy && (
      <Panel title="Blocked">
        <p>{sentence(blockedBy.text)}</p>
        {blockedBy.files.length > 1 &&
          blockedBy.files.map(({ file, boundary }) => (
            <p key={file}>
              <code>{file}</code>
              {boundary && ` in boundary ${boundary}`}
            </p>
          ))}
        <BlockedStep fleets={fleets} />
      </Panel>
    )
  );
}

/** A blocked commit is in no fleet's history, so its next step is that of a fleet that waits for it. */
function BlockedStep({ fleets }: { fleets: string[] }) {
  const reason = useQuery(historyOverviewQuery(1))
    .data?.fleets.filter(({ fleet }) => fleets.length === 0 || fleets.includes(fleet))
    .map(({ revisionStatus }) => revisionStatus.reason)
    // A step with an undo is about a failure of what that fleet runs.
    .filter((each) => !each?.next?.answers.some(({ kind }) => kind === 'undo'))
    .find((each) => each?.code === 'rejected' || each?.code === 'held_back');
  if (reason) return <NextStepView next={reason.next} />;
  return fleets.slice(0, 1).map((fleet) => (
    <Link key={fleet} to={`/fleets/${encodeURIComponent(fleet)}`}>
      Next step of fleet {fleet}
    </Link>
  ));
}

/** The fleets whose history has no state for the commit. */
function OtherFleets({
  commit,
  withoutRollout,
  stages = [],
  fleetStates = [],
  ...detail
}: CommitDetail) {
  const rollouts = detail.rollouts.filter(
    ({ fleetName }) => !fleetStates.some((each) => each.fleetName === fleetName),
  );
  const without = commit.fleets.filter(
    (fleet) => ![...rollouts, ...stages, ...fleetStates].some((each) => each.fleetName === fleet),
  );
  return (
    <>
      {(rollouts.length > 0 || commit.fleets.length + fleetStates.length === 0) && (
        <Panel title="Rollouts" note="by fleet" flush>
          {rollouts.length > 0 ? (
            <RolloutList rollouts={rollouts} titled={false} />
          ) : (
            <EmptyState icon="checkCircle" title="This commit affects no fleet" />
          )}
        </Panel>
      )}
      {without.length > 0 && (
        <Panel title="Fleets without a rollout" note="of this commit">
          {without.map((fleet) => {
            const why = withoutRollout?.find((each) => each.fleetName === fleet);
            return (
              <p key={fleet}>
                <Link to={`/fleets/${encodeURIComponent(fleet)}`}>{fleet}</Link>
                {why && `: ${why.text}. `}
                {why?.rolloutId && <Link to={`/rollouts/${why.rolloutId}`}>Open that rollout</Link>}
              </p>
            );
          })}
        </Panel>
      )}
    </>
  );
}
