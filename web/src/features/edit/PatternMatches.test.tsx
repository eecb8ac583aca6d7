import { QueryClientProvider } from '@tanstack/react-query';
import { act, render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { PatternMatches } from './PatternMatches';
import { editQueryClient } from './queries';

function open(field?: string, step?: string) {
  const answer = { total: 4, tested: 4, matched: 1, examples: [], unmatched: [] };
  vi.stubGlobal('fetch', async () => Response.json(answer));
  const client = editQueryClient();
  render(
    <QueryClientProvider client={client}>
      <PatternMatches pattern="a" field={field} step={step} />
    </QueryClientProvider>,
  );
  return { answer, client };
}

test('an open form matches again when the records or the steps change', async () => {
  const { answer, client } = open('.', 'filter/a');
  await screen.findByText(/Matches 1 of 4/);
  answer.matched = 3;
  act(() => void client.setQueryData(['state'], { version: 2 }));
  await screen.findByText(/Matches 3 of 4/);
});

test.each([
  [undefined, undefined, 'before all steps'],
  ['.', undefined, 'before all steps'],
  ['path', undefined, 'after all steps'],
  ['path', 'filter/a', 'before this step'],
])('the field %s of the step %s is matched %s', async (field, step, place) => {
  open(field, step);
  expect((await screen.findByRole('status')).textContent).toContain(`4 records ${place}`);
});
