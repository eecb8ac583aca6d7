import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { post } from '../../shared/api/client';
import { fleetKeys } from '../../shared/api/queries/fleets';
import type { VersionOptions } from '../../shared/api/types';
import { announceNow } from '../../shared/lib/announce';
import { FormDialog, ReasonField } from '../../shared/ui/FormDialog';

/** Gives the version back to Git, and warns where that means a step back. */
export function ClearDialog({
  options,
  onClose,
}: {
  options: VersionOptions;
  onClose: () => void;
}) {
  const [reason, setReason] = useState('');
  const client = useQueryClient();
  const refresh = () => client.invalidateQueries({ queryKey: fleetKeys.versions(options.fleet) });
  const clear = useMutation({
    mutationFn: () =>
      post(
        '/fleets/{name}/actions/clear-version-selection',
        { reason },
        { path: { name: options.fleet } },
      ),
    onSuccess: async () => {
      onClose();
      announceNow('The target in Git applies again');
      await refresh();
    },
    onError: refresh,
  });
  const git = options.options.find((each) => each.isGitVersion);
  return (
    <FormDialog
      title={`Clear the selected version for ${options.fleet}?`}
      onClose={onClose}
      submit="Clear selection"
      onSubmit={() => clear.mutate()}
      run={clear}
    >
      <p>
        {git
          ? `The target in Git (${git.version}) applies again.`
          : 'Git sets no target, so collectors stay on their current version.'}
      </p>
      {git?.isDowngrade && (
        <p>
          <strong>This is a downgrade.</strong> Updaters only go back to the version they ran last.
        </p>
      )}
      <ReasonField
        required={options.target.frame?.requireReason ?? false}
        value={reason}
        onChange={setReason}
      />
    </FormDialog>
  );
}
