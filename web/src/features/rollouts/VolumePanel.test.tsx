import { screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { fakeRollouts } from '../../../test-support/fake-api/rollouts.mjs';
import { renderPage } from '../../../test-support/render';
import { VolumePanel } from './VolumePanel';

it.each(['inputFell', 'unconfirmed'])('claims no saving and no steady volume with %s', (flag) => {
  const volume = {
    text: 'the receivers accept less',
    [flag]: true,
    agents: 1,
    beforeBytesPerDay: 512e6,
    afterBytesPerDay: 0,
    marginBytesPerDay: 0,
    unmeasuredExporters: [],
  };
  const rollout = fakeRollouts()[0]?.rollout;
  renderPage(rollout && <VolumePanel rollout={{ ...rollout, volume }} />, '/');
  screen.getByText('The receivers accept less');
  expect(screen.queryByText(/Saves|No measurable change/)).toBeNull();
});
