import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { NextAnswer, NextStep } from '../api/types';
import { Command } from '../history/Command';
import { sentence } from '../lib/sentence';
import { actionOf } from './action';
import styles from './NextStepView.module.css';
import { useActions } from './useActions';

/** These answers can name a rollout, but its page has no button for them. */
const ELSEWHERE: NextAnswer['kind'][] = ['wait', 'fix', 'git_revert'];

/**
 * The server's next step: to wait, one command, or a question. No answer is highlighted, because
 * only the operator knows which one applies. The UI adds no advice of its own.
 */
export function NextStepView({
  next,
  rolloutButton,
}: {
  next: NextStep | undefined;
  /** On a rollout's page, its button for an answer. Other pages link to the rollout. */
  rolloutButton?: (answer: NextAnswer) => ReactNode;
}) {
  const { button, dialog } = useActions();
  const control = (answer: NextAnswer) => {
    const action = actionOf(answer);
    if (action) return button(action);
    if (!answer.rolloutId || ELSEWHERE.includes(answer.kind))
      return answer.command && <Command text={answer.command} />;
    return (
      rolloutButton?.(answer) ?? <Link to={`/rollouts/${answer.rolloutId}`}>Open the rollout</Link>
    );
  };
  return (
    <>
      {next?.kind === 'wait' && <p>Next: {next.text}</p>}
      {next && next.kind !== 'wait' && (
        <div className={styles.step}>
          {next.kind === 'question' && next.text && <strong>{sentence(next.text)}</strong>}
          <ul className={styles.step} aria-label="Next step">
            {next.answers.map((answer) => (
              <li key={`${answer.when} ${answer.text}`} className={styles.answer}>
                <span>
                  <strong>{answer.when ? `If ${answer.when}` : 'Next'}:</strong> {answer.text}
                </span>
                {control(answer)}
              </li>
            ))}
          </ul>
        </div>
      )}
      {dialog}
    </>
  );
}
