import type { GitopsCommit, GitopsIssue, GitopsStatus } from '../api/types';

/** How many things keep the newest revision from being applied. */
export function gitopsProblems(status: GitopsStatus): number {
  const errors = status.issues.filter((issue) => issue.severity === 'error').length;
  // A sync that failed is among them.
  return Math.max(errors, status.message !== '' ? 1 : 0);
}

/** Whether a newer revision was seen and rejected. */
export function isHeldBack(status: GitopsStatus): boolean {
  return status.latestCommit !== undefined && status.latestCommit.sha !== status.appliedCommit?.sha;
}

/** Whether the latest revision waits until a fleet approves that it loses agents. */
export function awaitsMoveApproval(status: GitopsStatus): boolean {
  return status.issues.some((issue) => issue.code === 'move_approval_needed');
}

/**
 * The page of a file at a revision; undefined when nobody knows where that is.
 * @param template the `fileUrl` of the status
 */
export function forgeLink(
  template: string | undefined,
  revision: string | undefined,
  file: string,
  line: number,
): string | undefined {
  if (!template || !revision || !file) return undefined;
  const path = file.split('/').map(encodeURIComponent).join('/');
  const page = template.replaceAll('{commit}', () => revision).replaceAll('{path}', () => path);
  return line > 0 && !page.includes('#') ? `${page}#L${line}` : page;
}

/** What a commit is called: the first line of its message. */
export function commitTitle(commit: GitopsCommit): string {
  return commit.message.split('\n', 1)[0] ?? '';
}

/** A message that says where: alone it may be about any file. */
export function placedMessage({ file, line, message }: GitopsIssue): string {
  return file ? `${file}${line > 0 ? `:${line}` : ''}: ${message}` : message;
}

/** A hotfix's ID is a content hash, followed by the short hashes of its base and its fixes. */
const HOTFIX = /^[0-9a-f]{40}(-[0-9a-z]{1,7}){2,}$/;

/** The commits that a revision is made of: itself, or the sources of a hotfix. */
export function sourcesOf(revision: string): string[] {
  return HOTFIX.test(revision) ? revision.split('-').slice(1) : [revision];
}

/** `a1b2c3d`, or `a1b2c3d + 9f8e7d6` for a hotfix. */
export function shortRevision(revision: string): string {
  return sourcesOf(revision)
    .map((sha) => sha.slice(0, 7))
    .join(' + ');
}

/** A commit within a sentence: its subject in quotes, or else its hash. */
export function commitLabel(commit: GitopsCommit | { sha: string; subject: string }): string {
  const subject = 'subject' in commit ? commit.subject : commitTitle(commit);
  return subject ? `“${subject}”` : shortRevision(commit.sha);
}

/** The subject, or the hash if there is none: a directory has no commit messages. */
export function commitName({ sha, subject }: { sha: string; subject: string }): string {
  return subject || `Revision ${shortRevision(sha)}`;
}
