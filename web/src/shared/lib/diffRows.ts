import type { ConfigComparisonRow } from '../api/types';

type Line = { number: number; text: string };

/** A row of the server's comparison, with the line number on each side. */
export type DiffRow = {
  kind: ConfigComparisonRow['kind'];
  left: Line | undefined;
  right: Line | undefined;
};

export function numberRows(rows: readonly ConfigComparisonRow[]): DiffRow[] {
  let left = 0;
  let right = 0;
  return rows.map(({ kind, from, to }) => ({
    kind,
    left: from === undefined ? undefined : { number: ++left, text: from },
    right: to === undefined ? undefined : { number: ++right, text: to },
  }));
}

export type Hunk = { hidden: number; rows: DiffRow[] };

/** Rows around the changes; what lies between them is counted, and shown on demand. */
export function hunksOf(rows: readonly DiffRow[], context = 3): Hunk[] {
  const near = rows.map(() => false);
  rows.forEach((row, index) => {
    if (row.kind === 'same') return;
    for (let at = index - context; at <= index + context; at += 1) {
      if (at >= 0 && at < rows.length) near[at] = true;
    }
  });
  const hunks: Hunk[] = [];
  let hidden = 0;
  rows.forEach((row, index) => {
    if (!near[index]) {
      hidden += 1;
      return;
    }
    const last = hunks.at(-1);
    if (hidden > 0 || !last) {
      hunks.push({ hidden, rows: [row] });
      hidden = 0;
    } else last.rows.push(row);
  });
  if (hidden > 0) hunks.push({ hidden, rows: [] });
  return hunks;
}
