import { useMutation, useQuery } from '@tanstack/react-query';
import { useSearchParams } from 'react-router';
import { post } from '../../shared/api/client';
import { asApiError } from '../../shared/api/problem';
import { meQuery } from '../../shared/api/queries/session';
import { Button } from '../../shared/ui/Button';
import { EmptyState } from '../../shared/ui/EmptyState';
import { ErrorNotice } from '../../shared/ui/ErrorNotice';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Panel } from '../../shared/ui/Panel';

/** Where a program on this machine listens; nothing else is ever sent there. */
function portOf(text: string | null): number | undefined {
  const port = /^\d{4,5}$/.test(text ?? '') ? Number(text) : 0;
  return port >= 1024 && port <= 65_535 ? port : undefined;
}

/** `myrctl login --browser` leads here: the person agrees, and the browser takes a code back. */
export default function ProgramPage() {
  const [search] = useSearchParams();
  const me = useQuery(meQuery).data;
  const port = portOf(search.get('port'));
  const challenge = search.get('challenge');
  const agree = useMutation({
    mutationFn: (sent: string) => post('/auth/program-codes', { challenge: sent }),
    onSuccess: ({ code }) => window.location.assign(`http://127.0.0.1:${port}/?code=${code}`),
  });
  return (
    <>
      <PageHeader title="Authorize myrctl" />
      <Panel title="A program on this machine wants to sign in">
        {port && challenge ? (
          <EmptyState
            icon="lock"
            title={`Let myrctl act as ${me?.name ?? 'you'}?`}
            action={
              <Button
                variant="primary"
                pending={agree.isPending || agree.isSuccess}
                onClick={() => agree.mutate(challenge)}
              >
                Authorize myrctl
              </Button>
            }
          >
            Continue only if you just ran <code>myrctl login</code> on this machine. It will have
            your permissions until the session ends.
          </EmptyState>
        ) : (
          <EmptyState icon="warning" title="This link is incomplete">
            Copy the full URL printed by <code>myrctl login --browser</code>.
          </EmptyState>
        )}
        {agree.isError && <ErrorNotice error={asApiError(agree.error)} />}
      </Panel>
    </>
  );
}
