import { expect, it } from 'vitest';
import { hunksOf, numberRows } from './diffRows';

it('numbers the lines of each side separately', () => {
  const rows = numberRows([
    { kind: 'extra', to: 'first' },
    { kind: 'same', from: '', to: '' },
    { kind: 'removed', from: 'b' },
    { kind: 'changed', from: 'c', to: 'C' },
  ]);
  expect(rows.map((row) => [row.left?.number, row.right?.number])).toEqual([
    [undefined, 1],
    [1, 2],
    [2, undefined],
    [3, 3],
  ]);
});

it('folds equal lines far from changes', () => {
  const rows = numberRows(
    Array.from({ length: 40 }, (_, index) => ({
      kind: index === 20 ? 'changed' : 'same',
      from: 'a',
      to: 'b',
    })),
  );
  expect(hunksOf(rows).map((hunk) => [hunk.hidden, hunk.rows.length])).toEqual([
    [17, 7],
    [16, 0],
  ]);
});
