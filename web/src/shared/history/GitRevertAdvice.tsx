import type { GitRevert } from '../api/types';
import { sentence } from '../lib/sentence';
import { Command } from './Command';
import { Commits } from './Commits';

/** The commits that a `git revert` undoes and the fleets that it changes, before the command. */
export function GitRevertAdvice({
  revert: { text, commits, warnings, command },
}: {
  revert: GitRevert;
}) {
  return (
    <>
      <p>{sentence(text)}</p>
      {commits.length > 0 && <Commits commits={commits} />}
      {warnings.map((warning) => (
        <p key={warning}>
          <strong>{sentence(warning)}</strong>
        </p>
      ))}
      {command && <Command text={command} />}
    </>
  );
}
