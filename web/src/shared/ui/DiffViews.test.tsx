import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { numberRows } from '../lib/diffRows';
import { SideBySide } from './DiffViews';

it('labels rows that are no differences, and shows a moved entry once in one column', () => {
  const rows = numberRows([
    { kind: 'omitted', from: 'start_at: end' },
    { kind: 'uncertain', from: 'encoding: utf8', to: 'encoding: utf-8' },
    { kind: 'same', to: '- a' },
    { kind: 'same', from: '- b', to: '- b' },
    { kind: 'same', from: '- a' },
  ]);
  render(<SideBySide rows={rows} names={{ left: 'Offered', right: 'Effective' }} wide={false} />);
  expect(screen.getAllByRole('row').map((row) => row.lastElementChild?.textContent)).toEqual([
    '−not reported: start_at: end',
    '?may be the same value: encoding: utf8',
    '?may be the same value: encoding: utf-8',
    '- a',
    '- b',
  ]);
});
