import { render } from '@testing-library/react';
import { MemoryRouter } from 'react-router';
import { expect, test } from 'vitest';
import type { RevisionStatus } from '../api/types';
import { isConfirmed, revisionWord } from '../lib/history';
import { StatusWarnings } from './StatusWarnings';

const well: RevisionStatus = {
  text: 'runs a1b2c3d; up to date',
  state: 'running',
  upToDate: true,
  well: true,
  commitsBehind: 0,
};

test('a warning takes the place of "Up to date", and is shown with a link', () => {
  const status: RevisionStatus = {
    ...well,
    warnings: [
      {
        code: 'config_differs',
        title: 'config differs',
        text: 'it differs on 1 agent',
        details: ['myrctl lists it'],
      },
    ],
  };

  expect(revisionWord(well)).toEqual({ tone: 'ok', word: 'Up to date' });
  expect(revisionWord(status)).toEqual({ tone: 'attention', word: 'Config differs' });
  expect([well, status].map(isConfirmed)).toEqual([true, false]);
  const { container } = render(<StatusWarnings status={status} />, { wrapper: MemoryRouter });
  expect(container.textContent).toBe('It differs on 1 agent. Show such agents');
  expect(container.querySelector('a')?.search).toBe('?syncState=config_differs');
});
