import { expect, it } from 'vitest';
import type { NextStep } from '../api/types';
import { withoutRepeats } from './action';

const ask = (texts: string): NextStep => ({
  kind: 'question',
  text: 'is it bad?',
  answers: texts.split(' ').map((text) => ({ kind: 'manual', text })),
});

it.each([
  ['undo accept', 'undo accept', undefined],
  ['undo accept', 'undo accept promote', 'promote'],
  ['wait undo-web', 'wait undo-pay', 'wait undo-pay'],
])('after the answers "%s", shows of "%s": %s', (first, second, shown) => {
  const steps = withoutRepeats([ask(first), undefined, ask(second)]);
  expect(steps.map((step) => step?.answers.map(({ text }) => text).join(' '))).toEqual([
    first,
    undefined,
    shown,
  ]);
});
