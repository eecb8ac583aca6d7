import { screen } from '@testing-library/react';
import { it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { BAD } from '../../../test-support/fake-api/history.mjs';
import { renderPage } from '../../../test-support/render';
import { PinBanner } from './PinBanner';

it('names a hotfix by its sources, and says what the git revert undoes and where', async () => {
  const api = await startApi();
  const gitRevert = {
    command: 'git revert 9f8e7d6',
    text: 'it also changes gateways',
    commits: [BAD],
    warnings: ['it may conflict'],
  };
  const pin = { revision: `${'0'.repeat(40)}-5c4b3a2-a1b2c3d`, remaining: [], gitRevert };
  api.override('/fleets/edge', { status: 200, body: { status: { pin } } });
  renderPage(<PinBanner fleet="edge" />, '/');
  await screen.findByText('5c4b3a2 + a1b2c3d');
  for (const text of [
    gitRevert.command,
    BAD.subject,
    'It also changes gateways',
    'It may conflict',
  ])
    screen.getByText(text);
});
