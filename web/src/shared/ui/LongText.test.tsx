import { fireEvent, render, screen } from '@testing-library/react';
import { it } from 'vitest';
import { showPhone } from '../../../test-support/setupDom';
import { LongText } from './LongText';

it('leaves out the middle of a long error on a phone, and keeps its cause', () => {
  const text = `cannot start: ${'wrapped: '.repeat(40)}bind: address already in use`;
  showPhone();
  render(<LongText text={text} />);
  screen.getByText(/^cannot start: .* … .*bind: address already in use$/);
  fireEvent.click(screen.getByRole('button', { name: 'Show all' }));
  screen.getByText(text);
});
