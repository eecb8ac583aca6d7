import { readFileSync } from 'node:fs';
import { screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { renderPage } from '../../../test-support/render';
import { noticesOf } from './notices';
import SystemPage from './SystemPage';

describe('the system page', () => {
  it('says who leads, who answers, and which schema the database has', async () => {
    await startApi();
    renderPage(<SystemPage />, '/system');
    const replicas = await screen.findByRole('region', { name: 'Replicas' });
    const rows = within(replicas).getAllByRole('row').slice(1);
    expect(rows.map((row) => row.textContent)).toEqual([
      expect.stringMatching(/^myriarch-0.*Leader/),
      expect.stringMatching(/^myriarch-1 serving this page.*Standby/),
    ]);
    expect(screen.getByText('25')).toBeTruthy();
  });

  it('finds every component in the notices', () => {
    const text = readFileSync('../THIRD_PARTY_NOTICES', 'utf8');
    const notices = noticesOf(text);
    expect(notices.length).toBe(text.split(/^={20,}$/m).length - 1);
    expect(notices).toContainEqual({
      name: expect.stringContaining('info.picocli:picocli'),
      licence: 'Apache-2.0',
    });
  });
});
