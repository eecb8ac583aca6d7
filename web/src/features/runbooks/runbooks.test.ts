import { expect, it } from 'vitest';
import { RUNBOOKS } from '../../shared/ui/RunbookLink';
import { runbooks } from './runbooks';

it('has a runbook for every link', () => {
  expect(runbooks.map(({ title }) => title)).toEqual(Object.values(RUNBOOKS));
});

it('keeps each command of a code block on its own line', () => {
  const code = runbooks.flatMap(({ steps }) => steps.flat()).filter(({ isCode }) => isCode);
  expect(code.flatMap(({ text }) => text.split('\n'))).toContain('myrctl system allow-changes');
});

it.each(runbooks)(
  '$title is short and has no Markdown that the page cannot show',
  ({ intro, steps }) => {
    expect(steps.length).toBeGreaterThan(3);
    expect(steps.length).toBeLessThanOrEqual(10);
    expect([intro, ...steps.flat().map(({ text }) => text)].join(' ')).not.toMatch(
      /```|\*\*|]\(|\.\.\//,
    );
  },
);
