import { useMutation, useQueryClient } from '@tanstack/react-query';
import { commitKeys } from '../api/queries/commits';
import { fleetKeys } from '../api/queries/fleets';
import { rolloutKeys } from '../api/queries/rollouts';
import { systemKeys } from '../api/queries/system';
import { announceNow } from '../lib/announce';
import { sentence } from '../lib/sentence';

/** Sends a dialog's request, then closes the dialog and reloads what shows a fleet's history. */
export function useFleetAction(send: () => Promise<{ message: string }>, onClose: () => void) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: send,
    onSuccess: async ({ message }) => {
      onClose();
      announceNow(sentence(message));
      await Promise.all(
        [fleetKeys.all, commitKeys.all, rolloutKeys.all, systemKeys.stats].map((queryKey) =>
          client.invalidateQueries({ queryKey }),
        ),
      );
    },
  });
}
