import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';

const button = <input type="button" />;

it.each([
  ['a closed dialog', { open: false }],
  ['the hidden attribute', { hidden: true }],
  ['inline display', { style: { display: 'none' } }],
  ['inherited visibility', { style: { visibility: 'hidden' } }],
] as const)('a query by role skips a cached element once %s hides it', (_, props) => {
  const { rerender } = render(<dialog open>{button}</dialog>);
  screen.getByRole('button');
  rerender(
    <dialog open {...props}>
      {button}
    </dialog>,
  );
  expect(screen.queryByRole('button')).toBeNull();
});

it('a query by role skips a cached element once a style sheet hides it', () => {
  render(button);
  screen.getByRole('button');
  render(<style>{'input { display: none }'}</style>);
  expect(screen.queryByRole('button')).toBeNull();
});
