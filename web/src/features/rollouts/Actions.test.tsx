import { fireEvent, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { usableButton } from '../../../test-support/buttons';
import { renderPage } from '../../../test-support/render';
import { get } from '../../shared/api/client';
import { rememberCsrfToken } from '../../shared/api/session';
import type { NextAnswer } from '../../shared/api/types';
import { Actions } from './Actions';

const PAUSED = '0199d3a0-0000-7000-8000-000000000003';

async function show(answer: NextAnswer) {
  await startApi();
  rememberCsrfToken((await get('/auth/me')).csrfToken);
  const stored = await get('/rollouts/{id}', { path: { id: PAUSED } });
  const next = { kind: 'command' as const, text: answer.text, answers: [answer] };
  renderPage(<Actions rollout={{ ...stored, next }} finding={undefined} />, '/');
  return within(screen.getByRole('list', { name: 'Next step' }));
}

it("has a button for the server's answer, and the other actions in the menu", async () => {
  await show({ kind: 'retry', text: 'retry the hosts', rolloutId: PAUSED });
  const retry = await usableButton('Retry failed');
  const outside = [...document.querySelectorAll('button')].filter(
    (each) => !each.closest('[popover], dialog'),
  );
  expect(outside.map((each) => each.textContent?.trim())).toEqual(['Retry failed', 'More']);
  fireEvent.click(retry);
  screen.getByRole('dialog', { name: /^Retry failed/ });
});

it('does not apply an answer about another rollout to this one', async () => {
  const step = await show({ kind: 'abort', text: 'abort the restart', rolloutId: 'other' });
  expect(step.queryByRole('button')).toBeNull();
  expect(step.getByRole('link').getAttribute('href')).toBe('/rollouts/other');
});

it('has no link for the answer to wait', async () => {
  const step = await show({ kind: 'wait', text: 'wait for it to recover', rolloutId: PAUSED });
  expect(step.queryByRole('link')).toBeNull();
});

it('offers no Pause while paused, and no action that the state rules out', async () => {
  await startApi();
  const stored = await get('/rollouts/{id}', { path: { id: PAUSED } });
  const actions = stored.actions.map((each) => ({ ...each, allowed: each.action === 'pause' }));
  const next = { kind: 'wait' as const, text: 'wait', answers: [] };
  renderPage(<Actions rollout={{ ...stored, actions, next }} finding={undefined} />, '/');
  const buttons = [...document.querySelectorAll('button')].filter(
    (each) => !each.closest('dialog'),
  );
  expect(buttons.map((each) => each.textContent?.trim())).toEqual([
    'More',
    'Keep paused after new commits',
  ]);
});
