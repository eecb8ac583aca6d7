import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useRefusal } from '../../shared/api/permissions';
import { agentKeys } from '../../shared/api/queries/agents';
import type { AgentSummary } from '../../shared/api/types';
import { countText, plural } from '../../shared/lib/numbers';
import { Button } from '../../shared/ui/Button';
import { FormDialog } from '../../shared/ui/FormDialog';
import styles from './BulkActions.module.css';
import { BULK_ACTIONS, type BulkAction, type BulkResult, runBulk } from './bulk';
import { FreezeWarnings } from './FreezeWarnings';
import type { Selection } from './selection';

/** Hosts that a dialog or a result names. */
const NAMED = 5;

function hostList(agents: readonly AgentSummary[]): string {
  const names = agents.slice(0, NAMED).map((agent) => agent.hostname || agent.id);
  const rest = agents.length - names.length;
  return names.join(', ') + (rest > 0 ? ` and ${countText(rest)} more` : '');
}

function targetsOf(action: BulkAction, selection: Selection): AgentSummary[] {
  return selection.agents.filter((agent) => agent.status !== action.skips);
}

/**
 * Restart, resync and delete for the selected agents. Agents that fail stay selected. A search with
 * a warning allows no action: a misspelt exclusion lists the agents that it was meant to leave out.
 */
export function BulkActions({
  selection,
  searchWarning,
}: {
  selection: Selection;
  searchWarning: string | undefined;
}) {
  const client = useQueryClient();
  // The agents are fixed when the dialog opens: the list below it keeps changing.
  const [asked, setAsked] = useState<{ action: BulkAction; agents: AgentSummary[] }>();
  const run = useMutation({
    mutationFn: ({ action, agents }: NonNullable<typeof asked>) => runBulk(action, agents),
    onSuccess: async (result) => {
      setAsked(undefined);
      selection.set(result.succeeded, false);
      await client.invalidateQueries({ queryKey: agentKeys.all });
    },
  });
  const count = selection.agents.length;
  if (count === 0 && !run.data) return null;
  const skipped = count - (asked?.agents.length ?? 0);
  return (
    <section className={styles.bar} aria-label="Selection">
      <div role="status" className={styles.texts}>
        {count > 0 && <strong>{countText(count)} selected</strong>}
        {run.data && <Result action={run.variables.action} result={run.data} />}
      </div>
      {count > 0 &&
        BULK_ACTIONS.map((action) => (
          <ActionButton
            key={action.verb}
            action={action}
            allowed={searchWarning === undefined && targetsOf(action, selection).length > 0}
            reason={
              searchWarning === undefined
                ? `every selected agent is ${action.skips}`
                : `correct the search first: ${searchWarning}`
            }
            pending={run.isPending}
            onClick={() => {
              run.reset();
              setAsked({ action, agents: targetsOf(action, selection) });
            }}
          />
        ))}
      <Button
        variant="quiet"
        disabled={run.isPending}
        onClick={() => {
          run.reset();
          selection.set(selection.agents, false);
        }}
      >
        {count > 0 ? 'Deselect' : 'Dismiss'}
      </Button>
      {asked && (
        <FormDialog
          title={`${asked.action.verb} ${plural(asked.agents.length, 'agent')}?`}
          onClose={() => setAsked(undefined)}
          submit={asked.action.verb}
          onSubmit={() => run.mutate(asked)}
          run={run}
        >
          <p className={styles.hosts}>{hostList(asked.agents)}</p>
          <p>{asked.action.explanation}</p>
          {asked.action.breaksFreezes && <FreezeWarnings agents={asked.agents} />}
          {skipped > 0 && <p>{plural(skipped, `${asked.action.skips} agent`)} will be skipped.</p>}
        </FormDialog>
      )}
    </section>
  );
}

function ActionButton({
  action,
  allowed,
  reason,
  ...button
}: {
  action: BulkAction;
  allowed: boolean;
  reason: string;
  pending: boolean;
  onClick: () => void;
}) {
  return (
    <Button refused={useRefusal(action.permission, { allowed, reason })} {...button}>
      {action.verb}…
    </Button>
  );
}

function Result({ action, result }: { action: BulkAction; result: BulkResult }) {
  const reasons = [...new Set(result.failed.map(({ reason }) => reason))];
  return (
    <>
      {result.succeeded.length > 0 && (
        <p>
          {action.done} {plural(result.succeeded.length, 'agent')}.
        </p>
      )}
      {reasons.slice(0, NAMED).map((reason) => (
        <p key={reason} className={styles.failed}>
          {action.verb} failed for{' '}
          {hostList(
            result.failed.filter((each) => each.reason === reason).map(({ agent }) => agent),
          )}
          : {reason}
        </p>
      ))}
      {reasons.length > NAMED && <p>{plural(result.failed.length, 'agent')} failed in all.</p>}
    </>
  );
}
