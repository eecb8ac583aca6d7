import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { Declarations } from './Declarations';

test('names each effect with its file and line', () => {
  const entry = { change: 'c', kind: 'receiver', component: 'otlp', file: 'c.yaml', line: 7 };
  render(
    <Declarations
      fleet="web"
      declarations={[
        { ...entry, signal: 'logs', effect: 'factor', factor: 0.4 },
        { ...entry, effect: 'removed' },
        { ...entry, effect: 'between', minFactor: 0.4, maxFactor: 1 },
        { ...entry, effect: 'fewer' },
        { ...entry, effect: 'new', mayBeIdle: true },
      ]}
    />,
  );
  expect(screen.getAllByRole('listitem').map((item) => item.textContent)).toEqual([
    'receiver otlp, logs: about 0.4 times the items (c.yaml:7)',
    'receiver otlp: removed (c.yaml:7)',
    'receiver otlp: 0.4 to 1 times the items (c.yaml:7)',
    'receiver otlp: fewer items (c.yaml:7)',
    'receiver otlp: new, may be idle (c.yaml:7)',
  ]);
});
