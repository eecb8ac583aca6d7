import { screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { renderPage } from '../../../test-support/render';
import type { VolumeRow } from '../../shared/api/types';
import VolumePage from './VolumePage';

const unmeasured = { name: 'file', fleet: 'edge', agents: 0, unmeasuredAgents: 4 };
const measured = {
  name: 'otlp_http',
  fleet: 'edge',
  agents: 3,
  unmeasuredAgents: 1,
  currentBytesPerDay: 2e9,
  meanBytesPerDay: 1.5e9,
  previousBytesPerDay: 1e9,
};

async function show(total: VolumeRow, destinations: VolumeRow[], sources: VolumeRow[] = []) {
  const none = { total: 0, items: [] };
  const api = await startApi();
  api.override('/flow/volume', {
    status: 200,
    body: {
      total,
      fleets: none,
      destinations: { total: 30, items: destinations },
      sources: { total: sources.length, items: sources },
      hosts: none,
    },
  });
  renderPage(<VolumePage />, '/volume');
}

describe('the volume page', () => {
  it('shows sizes with their growth and coverage, and no zero for what is not measured', async () => {
    await show(measured, [measured, unmeasured]);
    await screen.findByText('1.5 GB a day exported, measured on 3 of 4 agents');
    const cells = (name: RegExp) =>
      within(screen.getByRole('row', { name }))
        .getAllByRole('cell')
        .map((cell) => cell.textContent);
    expect(cells(/^otlp_http/)).toEqual(['1.5 GB', '+500 MB (+50 %)', '2 GB', '3 of 4 agents']);
    expect(cells(/^file/)).toEqual(['not measured', '–', 'not measured', '0 of 4 agents']);
    screen.getByText('top 2 of 30');
  });

  it('says how to measure bytes if no agent does', async () => {
    await show(unmeasured, [], [unmeasured]);
    await screen.findByText('Bytes are not measured');
  });

  it('ranks sources although no exporter is measured', async () => {
    await show(unmeasured, [unmeasured], [{ ...measured, name: 'file_log' }]);
    await screen.findByRole('row', { name: /^file_log/ });
    expect(screen.queryByText('Bytes are not measured')).toBeNull();
  });

  it('shows an error', async () => {
    (await startApi()).override('/flow/volume', { status: 500 });
    renderPage(<VolumePage />, '/volume');
    await screen.findByRole('alert');
  });
});
