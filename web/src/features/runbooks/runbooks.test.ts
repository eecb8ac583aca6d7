import { expect, it } from 'vitest';
import { RUNBOOKS } from '../../shared/ui/RunbookLink';
import { runbooks } from './runbooks';

it('has a runbook for every link', () => {
  expect(runbooks.map(({ title }) => title)).toEqual(Object.values(RUNBOOKS));
});

it.each(runbooks)(
  '$title is short and has no Markdown that the page cannot show',
  ({ intro, steps }) => {
    expect(steps.length).toBeGreaterThan(3);
    expect(steps.length).toBeLessThanOrEqual(10);
    expect([intro, ...steps].join(' ')).not.toMatch(/```|\*\*|]\(|\.\.\//);
  },
);
