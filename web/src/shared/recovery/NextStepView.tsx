import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { ChangeProblem, NextAnswer, NextStep } from '../api/types';
import { Command } from '../history/Command';
import { Commits } from '../history/Commits';
import history from '../history/History.module.css';
import { agentsLink } from '../lib/facets';
import { sentence } from '../lib/sentence';
import { CommitLink } from '../ui/CommitLink';
import { actionOf } from './action';
import styles from './NextStepView.module.css';
import { useActions } from './useActions';

/** These answers can name a rollout, but its page has no button for them. */
const ELSEWHERE: NextAnswer['kind'][] = ['wait', 'fix', 'git_revert'];

/** What the page has said already. */
type Context = {
  /** The problem's title, which can have the suspect's subject. */
  title?: string | undefined;
  /** The commit that the whole page is about. */
  about?: string | undefined;
};

const NAMED_HOSTS = 3;

/** What failed and on which hosts, below the title of a problem. */
export function ProblemCause({ problem: { error, hosts, hostCount } }: { problem: ChangeProblem }) {
  const named = hosts.slice(0, NAMED_HOSTS);
  if (named.length === 0) return error && <p>{sentence(error)}</p>;
  return (
    <p>
      <strong>On</strong>{' '}
      {named.map((host, index) => (
        <strong key={host}>
          {index > 0 && ', '}
          <Link to={agentsLink({ q: `host=${JSON.stringify(host)}` })}>{host}</Link>
        </strong>
      ))}
      {hostCount > named.length && ` and ${hostCount - named.length} more`}
      {error && `: ${error}`}
    </p>
  );
}

/**
 * The server's next step: to wait, one command, or a question. A problem's suspects replace the
 * question, and its recommended answer leads. The UI adds no advice of its own.
 */
export function NextStepView({
  next,
  rolloutButton,
  ...context
}: Context & {
  next: NextStep | undefined;
  /** On a rollout's page, its button for an answer. Other pages link to the rollout. */
  rolloutButton?: (answer: NextAnswer) => ReactNode;
}) {
  const { button, dialog } = useActions();
  const { problem, answers = [] } = next ?? {};
  const hasFailed = problem?.severity === 'failed';
  const blamesCommit = hasFailed && !answers.some(({ kind }) => kind === 'manual');
  const control = (answer: NextAnswer) => {
    const action = actionOf(answer);
    if (action) return button(action, answer.recommended);
    if (!answer.rolloutId || ELSEWHERE.includes(answer.kind))
      return answer.command && <Command text={answer.command} />;
    return (
      rolloutButton?.(answer) ?? <Link to={`/rollouts/${answer.rolloutId}`}>Open the rollout</Link>
    );
  };
  const list = (label: string, items: NextAnswer[]) => (
    <ul className={styles.step} aria-label={label}>
      {items.map((answer) => (
        <li key={`${answer.when} ${answer.text}`} className={styles.answer}>
          <AnswerText answer={answer} blamesCommit={blamesCommit} {...context} />
          {control(answer)}
        </li>
      ))}
    </ul>
  );
  const first = answers.find(({ recommended }) => recommended);
  const others = first ? answers.filter((answer) => answer !== first) : [];
  return (
    <>
      {next?.kind === 'wait' && <p>Next: {next.text}</p>}
      {next && next.kind !== 'wait' && (
        <div className={styles.step}>
          {problem && <Suspects problem={problem} {...context} />}
          {/* A rollout's page says itself that no host has changed. */}
          {problem?.evidence && (!rolloutButton || problem.hostCount > 0) && (
            <p>{sentence(problem.evidence)}</p>
          )}
          {!problem && next.kind === 'question' && next.text && (
            <strong>{sentence(next.text)}</strong>
          )}
          {list('Next step', first ? [first] : answers)}
          {others.length > 0 && (
            // Without a failure, the change may well be intended.
            <details
              className={history.more}
              open={!hasFailed && others.some(({ kind }) => kind === 'accept' || kind === 'resume')}
            >
              <summary>Other options</summary>
              {list('Other options', others)}
            </details>
          )}
        </div>
      )}
      {dialog}
    </>
  );
}

function Suspects({ problem: { commits }, title, about }: Context & { problem: ChangeProblem }) {
  const only = commits.length === 1 ? commits[0] : undefined;
  return only && title?.includes(only.subject) ? (
    <p>
      Commit <CommitLink sha={only.sha} />
      {only.author && ` by ${only.author}`}
    </p>
  ) : (
    commits.some(({ sha }) => sha !== about) && <Commits commits={commits} />
  );
}

function AnswerText({
  answer,
  blamesCommit,
  title,
  about,
}: Context & { answer: NextAnswer; blamesCommit: boolean }) {
  const { kind, consequence, commit } = answer;
  const isNamed =
    commit && (commit.sha === about || (commit.subject !== '' && title?.includes(commit.subject)));
  const isInCondition = commit?.subject && answer.when?.includes(commit.subject);
  const isCertain = consequence && blamesCommit && kind === 'undo' && isNamed;
  const when = isCertain ? '' : answer.when;
  // On the page of another commit, "this commit" would be read as that one.
  const text =
    (isNamed || isInCondition) && (kind === 'accept' || kind === 'undo')
      ? answer.text.replace(commit.sha.slice(0, 7), isNamed ? 'this commit' : 'that commit')
      : answer.text;
  if (!consequence)
    return (
      <span>
        <strong>{when ? `If ${when}` : 'Next'}:</strong> {text}
      </span>
    );
  return (
    <span>
      <strong>Recommended{when && ` if ${when}`}:</strong>{' '}
      {kind === 'undo' && isNamed ? 'undo this commit' : text}.
      <br />
      Result: {consequence}.
    </span>
  );
}
