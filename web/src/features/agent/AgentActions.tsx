import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useNavigate } from 'react-router';
import { post, remove } from '../../shared/api/client';
import { useRefusal } from '../../shared/api/permissions';
import { asApiError } from '../../shared/api/problem';
import { agentKeys } from '../../shared/api/queries/agents';
import type { AgentAction, AgentDetail } from '../../shared/api/types';
import { announceNow } from '../../shared/lib/announce';
import { Button } from '../../shared/ui/Button';
import { ErrorNotice } from '../../shared/ui/ErrorNotice';
import { FormDialog } from '../../shared/ui/FormDialog';
import { Icon } from '../../shared/ui/Icon';
import { Menu } from '../../shared/ui/Menu';
import styles from './AgentActions.module.css';
import { RevokeWarning } from './CredentialPanel';

type Name = 'restart' | 'resync' | 'reenroll' | 'revoke' | 'decommission' | 'delete';
type Path = `/agents/{id}/actions/${Exclude<Name, 'delete'>}`;
type Texts = {
  button: string;
  done: string;
  /** What is asked before it is done; nothing for what does no harm and can be repeated. */
  question?: { title: string; explanation: string };
  rare?: boolean;
};

const TEXTS: Record<Name, Texts> = {
  restart: {
    button: 'Restart',
    done: 'restart requested; see the events for the result',
    question: {
      title: 'Restart the collector?',
      explanation:
        "The collector restarts with its current configuration. Data may be lost while it's down.",
    },
  },
  resync: { button: 'Resync', done: 'full report requested' },
  reenroll: {
    button: 'Re-enroll',
    done: 'waiting for its new token',
    question: {
      title: 'Let this agent enroll with another token?',
      explanation:
        'An agent is tied to the token it enrolled with. This lets the next connection with its instance ID use any valid token, also for the host’s other agent.',
    },
    rare: true,
  },
  revoke: {
    button: 'Revoke',
    done: 'access revoked',
    question: {
      title: 'Revoke this host?',
      explanation:
        'Its collector and updater will be disconnected within seconds, and keep their current configuration. To admit the host again, re-enroll it and run the installer.',
    },
    rare: true,
  },
  decommission: {
    button: 'Decommission',
    done: 'host decommissioned',
    question: {
      title: 'Decommission this host?',
      explanation:
        "This revokes its credentials, and deletes its collector and updater with their events. You can't undo it. Nothing is uninstalled, so rotate the secrets that stay on its disk.",
    },
    rare: true,
  },
  delete: {
    button: 'Delete',
    done: 'agent deleted',
    question: {
      title: 'Delete this agent?',
      explanation: 'This also deletes its events. To keep the host out, decommission it instead.',
    },
    rare: true,
  },
};

/** What an operator can do to the agent; what is seldom needed is in a menu. */
export function AgentActions({ agent }: { agent: AgentDetail }) {
  const known = agent.actions.filter((action) => action.name in TEXTS);
  const rare = known.filter((action) => TEXTS[action.name as Name].rare);
  const button = (action: AgentAction) => (
    <ActionButton key={action.name} agent={agent} action={action} />
  );
  return (
    <div className={styles.actions}>
      {known.filter((action) => !rare.includes(action)).map(button)}
      {rare.length > 0 && (
        <Menu label="More actions" button={<Icon name="more" />} buttonClass={styles.more}>
          {() => <div className={styles.rare}>{rare.map(button)}</div>}
        </Menu>
      )}
    </div>
  );
}

function ActionButton({ agent, action }: { agent: AgentDetail; action: AgentAction }) {
  const { id, hostname, fleetName: fleet = '' } = agent.summary;
  const name = action.name as Name;
  const revokes = name === 'revoke' || name === 'decommission';
  const deletes = name === 'delete' || name === 'decommission';
  const texts = TEXTS[name];
  const refused = useRefusal(action.permission, { ...action, fleet });
  const [asking, setAsking] = useState(false);
  const client = useQueryClient();
  const navigate = useNavigate();
  const run = useMutation({
    mutationFn: async () => {
      // The server's message says whether the host can register again.
      if (revokes) {
        const { message } = await post(`/agents/{id}/actions/${name}`, undefined, { path: { id } });
        return message ?? texts.done;
      }
      if (name === 'delete') await remove('/agents/{id}', { path: { id } });
      else if (name === 'reenroll')
        await post('/agents/{id}/actions/reenroll', undefined, {
          path: { id },
          query: { wholeHost: true },
        });
      else await post(`/agents/{id}/actions/${name}` as Path, undefined, { path: { id } });
      return texts.done;
    },
    onSuccess: async (done) => {
      setAsking(false);
      announceNow(`${texts.button}: ${done}`);
      const outcome = revokes ? `${hostname || id} was ${done}` : undefined;
      if (deletes) await navigate('/agents', { state: { outcome } });
      await client.invalidateQueries({
        queryKey: deletes ? agentKeys.lists : agentKeys.one(id),
      });
    },
  });
  return (
    <>
      <Button
        icon={name === 'resync' ? 'refresh' : undefined}
        refused={refused}
        pending={run.isPending}
        onClick={() => {
          run.reset();
          if (texts.question) setAsking(true);
          else run.mutate();
        }}
      >
        {texts.button}
      </Button>
      {run.isSuccess && (
        <span className={styles.done} role="status">
          {run.data}
        </span>
      )}
      {run.isError && !asking && <ErrorNotice error={asApiError(run.error)} />}
      {texts.question && (
        <FormDialog
          title={texts.question.title}
          open={asking}
          onClose={() => setAsking(false)}
          submit={texts.button}
          onSubmit={() => run.mutate()}
          run={run}
        >
          <p>
            Host: <strong>{hostname || id}</strong>
          </p>
          <p>{texts.question.explanation}</p>
          {name === 'delete' && agent.afterDeletion && <p>Afterwards, {agent.afterDeletion}</p>}
          {revokes && asking && <RevokeWarning id={id} />}
        </FormDialog>
      )}
    </>
  );
}
