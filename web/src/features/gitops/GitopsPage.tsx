import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { post } from '../../shared/api/client';
import { useRefusal } from '../../shared/api/permissions';
import { asApiError } from '../../shared/api/problem';
import { commitQuery } from '../../shared/api/queries/commits';
import { gitopsKeys, gitopsStatusQuery } from '../../shared/api/queries/gitops';
import type { GitopsStatus } from '../../shared/api/types';
import { announceNow } from '../../shared/lib/announce';
import {
  awaitsMoveApproval,
  commitLabel,
  gitopsProblems,
  isHeldBack,
} from '../../shared/lib/gitops';
import { plural } from '../../shared/lib/numbers';
import { AgentMoves } from '../../shared/ui/AgentMoves';
import { Button } from '../../shared/ui/Button';
import { ErrorNotice } from '../../shared/ui/ErrorNotice';
import { FormDialog } from '../../shared/ui/FormDialog';
import { GitStrip } from '../../shared/ui/GitStrip';
import { HistoryButton } from '../../shared/ui/History';
import { Icon } from '../../shared/ui/Icon';
import { PageHeader } from '../../shared/ui/PageHeader';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { SyncsPanel } from '../../shared/ui/SyncsPanel';
import styles from './GitopsPage.module.css';
import { InventoryPanel } from './InventoryPanel';
import { IssuesPanel } from './IssuesPanel';
import { NeverSynced } from './NeverSynced';
import { PlanPanel } from './PlanPanel';

export default function GitopsPage() {
  const status = useQuery(gitopsStatusQuery);
  return (
    <>
      <PageHeader
        title="GitOps"
        note={status.data?.source ? <Source status={status.data} /> : ' '}
        actions={
          <>
            <HistoryButton name="Repository" about={{ targetType: 'repository' }} />
            <SyncNow />
          </>
        }
      />
      <QueryState query={status} what="the repository status" skeleton={<Skeleton lines={8} />}>
        {(data) => <State status={data} />}
      </QueryState>
    </>
  );
}

function Source({ status }: { status: GitopsStatus }) {
  return (
    <>
      <code className={styles.source}>{status.source}</code>
      {status.branch && (
        <>
          {' '}
          branch <code>{status.branch}</code>
        </>
      )}
    </>
  );
}

/** A revision that would take fleets away; whoever may confirm it is told what happens then. */
function Unconfirmed({ status, revision }: { status: GitopsStatus; revision: string }) {
  const refused = useRefusal('gitops:confirm');
  const client = useQueryClient();
  const [asking, setAsking] = useState(false);
  const confirm = useMutation({
    mutationFn: () => post('/gitops/actions/confirm', { revision }),
    onSuccess: async () => {
      setAsking(false);
      announceNow('Accepting the revision');
      await client.invalidateQueries({ queryKey: gitopsKeys.all });
    },
  });
  const short = revision.slice(0, 7);
  const reason = status.issues.find((issue) => issue.code === 'confirmation_needed')?.message;
  return (
    <div className={styles.explanation}>
      <Icon name="crossCircle" size={17} />
      <div className={styles.stack}>
        <p>
          <strong>Revision {short} needs confirmation.</strong> {reason}
        </p>
        <p>
          If this was a mistake, such as an emptied file, fix it in the repository. Agents keep
          their current configuration in the meantime.
        </p>
        <div className={styles.action}>
          <Button refused={refused} onClick={() => setAsking(true)}>
            Accept anyway
          </Button>
        </div>
        <FormDialog
          title={`Accept revision ${short}?`}
          open={asking}
          onClose={() => setAsking(false)}
          submit={`Accept revision ${short}`}
          onSubmit={() => confirm.mutate()}
          run={confirm}
        >
          <p>
            Agents that lose their fleet keep their last configuration and stop getting updates.
          </p>
        </FormDialog>
      </div>
    </div>
  );
}

function State({ status }: { status: GitopsStatus }) {
  if (status.state === 'never' && status.message === '' && status.issues.length === 0) {
    return <NeverSynced source={status.source} />;
  }
  return (
    <div className={styles.stack}>
      <GitStrip status={status} link={false} />
      {status.unconfirmedRevision ? (
        <Unconfirmed status={status} revision={status.unconfirmedRevision} />
      ) : (
        <Explanation status={status} />
      )}
      {awaitsMoveApproval(status) && status.latestCommit && (
        <HeldMoves sha={status.latestCommit.sha} />
      )}
      <IssuesPanel status={status} />
      <InventoryPanel status={status} />
      <PlanPanel status={status} />
      <SyncsPanel />
    </div>
  );
}

function HeldMoves({ sha }: { sha: string }) {
  const commit = useQuery(commitQuery(sha)).data?.commit;
  return commit && <AgentMoves commit={commit} />;
}

/** What the state means for the agents. */
function Explanation({ status }: { status: GitopsStatus }) {
  const problems = gitopsProblems(status);
  if (problems === 0) return null;
  const applied = status.appliedCommit && commitLabel(status.appliedCommit);
  const latest = status.latestCommit && commitLabel(status.latestCommit);
  const held = status.message === '' && awaitsMoveApproval(status);
  const rest = applied
    ? `Agents stay on revision ${applied} until this is ${held ? 'approved or undone' : 'fixed'}.`
    : 'No revision has been accepted yet, so nothing is assigned.';
  return (
    <div className={styles.explanation}>
      <Icon name="crossCircle" size={17} />
      <div>
        {status.message !== '' ? (
          <p>
            <strong>The last sync failed.</strong> {status.message}
          </p>
        ) : (
          <p>
            <strong>
              {held
                ? `Revision ${latest} is awaiting the approval of a fleet.`
                : isHeldBack(status)
                  ? `Revision ${latest} was rejected: ${plural(problems, 'error')}.`
                  : `${plural(problems, 'error')} in the repository.`}
            </strong>
          </p>
        )}
        <p>{rest}</p>
      </div>
    </div>
  );
}

function SyncNow() {
  const refused = useRefusal('gitops:sync');
  const client = useQueryClient();
  const sync = useMutation({
    mutationFn: () => post('/gitops/actions/sync'),
    onSuccess: async () => {
      announceNow('Sync requested');
      await client.invalidateQueries({ queryKey: gitopsKeys.all });
    },
  });
  return (
    <div className={styles.action}>
      <Button
        icon="refresh"
        refused={refused}
        pending={sync.isPending}
        onClick={() => sync.mutate()}
      >
        Sync now
      </Button>
      {sync.isSuccess && (
        <span className={styles.reason} role="status">
          requested; the result will appear here
        </span>
      )}
      {sync.isError && <ErrorNotice error={asApiError(sync.error)} />}
    </div>
  );
}
