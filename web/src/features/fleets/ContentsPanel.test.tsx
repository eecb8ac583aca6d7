import { screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { renderPage } from '../../../test-support/render';
import type { FleetFlow } from '../../shared/api/types';
import { ContentsPanel } from './ContentsPanel';

it('shows each share as an estimate, and a rare one as more than zero', async () => {
  const contents: FleetFlow['contents'] = {
    sampledRecords: 12_400,
    shares: [
      { check: 'masked', text: 'masked', share: 0.0002, perSecond: 3.2 },
      { check: 'no_time', text: 'no timestamp', share: 0, perSecond: 0 },
    ],
  };
  const api = await startApi();
  api.override('/fleets/edge/flow', { status: 200, body: { contents } });
  renderPage(<ContentsPanel fleet="edge" />, '/fleets/edge');

  expect(await screen.findByText(/estimated from about 12k sampled records/)).toBeDefined();
  expect(screen.getAllByRole('definition').map((each) => each.textContent?.trim())).toEqual([
    '<0.1 % 3.2/s',
    '0 %',
  ]);
});
