import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useNavigate } from 'react-router';
import { post } from '../../shared/api/client';
import { fleetKeys } from '../../shared/api/queries/fleets';
import type { VersionOption, VersionOptions } from '../../shared/api/types';
import { announceNow } from '../../shared/lib/announce';
import { plural } from '../../shared/lib/numbers';
import { sentence } from '../../shared/lib/sentence';
import { FormDialog, ReasonField } from '../../shared/ui/FormDialog';
import styles from './VersionDialog.module.css';

/** Lets a person choose among the versions that Git allows, and says why not the others. */
export function VersionDialog({
  options,
  onClose,
}: {
  options: VersionOptions;
  onClose: () => void;
}) {
  const [version, setVersion] = useState(
    () => options.options.find((each) => each.selectable)?.version,
  );
  const [reason, setReason] = useState('');
  const select = useSelect(options, onClose);
  const chosen = options.options.find((each) => each.version === version);
  const frame = options.target.frame;
  return (
    <FormDialog
      title={`Choose a version for ${options.fleet}`}
      wide
      onClose={onClose}
      submit={chosen ? `Update ${plural(chosen.agentsToUpdate, 'collector')}` : 'Update'}
      onSubmit={() => version && select.mutate({ version, reason })}
      run={select}
      incomplete={!chosen?.selectable}
    >
      <p className={styles.note}>
        Git allows {frame?.versionRange ?? frame?.versions?.join(', ')}. The update rolls out under
        the {options.versionPolicy} policy.
      </p>
      <fieldset className={styles.options}>
        <legend>Version</legend>
        {options.options.map((option) => (
          <Option
            key={option.version}
            option={option}
            checked={option.version === version}
            onChange={() => setVersion(option.version)}
          />
        ))}
      </fieldset>
      {chosen?.known && !chosen.isDowngrade && (
        <ChangesLink options={options} to={chosen.version} />
      )}
      {chosen?.isDowngrade && (
        <p>
          <strong>This is a downgrade.</strong> Updaters only go back to the version they ran last.
        </p>
      )}
      <ReasonField required={frame?.requireReason ?? false} value={reason} onChange={setReason} />
    </FormDialog>
  );
}

/** Opens beside the dialog, so that the choice and its reason stay. */
function ChangesLink({ options, to }: { options: VersionOptions; to: string }) {
  const from = options.target.version;
  const search = from ? `?${new URLSearchParams({ from })}` : '';
  return (
    <p>
      <Link to={`/releases/${options.distribution}/${to}${search}`} target="_blank">
        See what changes with {to}
      </Link>
    </p>
  );
}

/** Goes to the rollout once the leader has planned it. */
function useSelect(options: VersionOptions, onClose: () => void) {
  const client = useQueryClient();
  const navigate = useNavigate();
  const refresh = () => client.invalidateQueries({ queryKey: fleetKeys.versions(options.fleet) });
  return useMutation({
    mutationFn: (choice: { version: string; reason: string }) =>
      post(
        '/fleets/{name}/actions/select-version',
        { ...choice, expectedTargetVersion: options.target.version ?? '' },
        { path: { name: options.fleet } },
      ),
    onSuccess: async (answer) => {
      onClose();
      announceNow(sentence(answer.message ?? 'rollout starting'));
      await refresh();
      if (answer.rolloutId) await navigate(`/rollouts/${answer.rolloutId}`);
    },
    onError: refresh,
  });
}

function Option({
  option,
  checked,
  onChange,
}: {
  option: VersionOption;
  checked: boolean;
  onChange: () => void;
}) {
  const facts = [
    option.isLatest && 'latest release',
    option.isGitVersion && 'target in Git',
    option.isDowngrade && option.selectable && 'downgrade',
    option.breakingCount > 0 && plural(option.breakingCount, 'breaking change'),
    option.breakingUsedCount > 0 && `${option.breakingUsedCount} affecting this fleet`,
    option.changelogMissing && 'changelog missing: not all changes are known',
  ].filter(Boolean);
  return (
    <label className={styles.option} data-refused={!option.selectable || undefined}>
      <input
        type="radio"
        name="version"
        checked={checked}
        disabled={!option.selectable}
        onChange={onChange}
      />
      <span className={styles.version}>{option.version}</span>
      <span className={styles.facts}>
        {option.selectable ? facts.join(' · ') : option.reason && sentence(option.reason)}
      </span>
      <span className={styles.agents}>
        {option.selectable && `updates ${plural(option.agentsToUpdate, 'collector')}`}
      </span>
    </label>
  );
}
