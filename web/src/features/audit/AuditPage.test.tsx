import { fireEvent, screen, waitFor } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { currentAddress, renderPage } from '../../../test-support/render';
import AuditPage from './AuditPage';
import { auditQuery, filterOf } from './filter';

describe('the audit log', () => {
  it('tells who did what, and why not', async () => {
    await startApi();
    renderPage(<AuditPage />, '/audit');
    const [refused, approved] = await screen.findAllByRole('link', { name: 'edge-eu' });
    expect(approved?.closest('p')?.textContent).toBe(
      'Ada approved wave "two" for edge-eu: “looks good”',
    );
    expect(refused?.closest('p')?.textContent).toBe('deploy tried to approve a wave of edge-eu');
    screen.getByText('You chose the version, so the policy requires another person');
    expect(screen.getByRole('link', { name: 'CSV' }).getAttribute('href')).toContain(
      '/api/v1/audit?format=excel',
    );
  });

  it('keeps the filter in the address and in the files', async () => {
    const api = await startApi();
    renderPage(<AuditPage />, '/audit');
    fireEvent.change(await screen.findByLabelText('Actor'), { target: { value: 'dora' } });
    fireEvent.submit(screen.getByRole('form', { name: 'Filter the audit log' }));
    await screen.findByText('1 entry');
    expect(currentAddress()).toBe('/audit?actor=dora');
    expect(api.requests.some((request) => request.includes('actor=dora*'))).toBe(true);
    expect(screen.getByRole('link', { name: 'NDJSON' }).getAttribute('href')).toContain(
      'actor=dora*&format=ndjson',
    );
    expect(screen.getByRole('link', { name: 'Signed NDJSON' }).getAttribute('href')).toContain(
      'actor=dora*&signed=true&format=ndjson',
    );
  });

  it('says what came since, and shows it when one wants it', async () => {
    await startApi();
    renderPage(<AuditPage />, '/audit?top=39&page=1');
    const news = await screen.findByRole('button', { name: '2 new' });
    expect(screen.queryByText('edge-eu')).toBeNull();
    fireEvent.click(news);
    await waitFor(() => expect(screen.getAllByRole('link', { name: 'edge-eu' })).toHaveLength(2));
    expect(currentAddress()).toBe('/audit');
  });

  it('is not for everybody', async () => {
    const api = await startApi({ user: 'viewer' });
    renderPage(<AuditPage />, '/audit');
    await screen.findByText("You don't have access to the audit log");
    expect(api.requests).not.toContain('GET /audit');
  });

  it('counts the last day as a whole', () => {
    const query = auditQuery(filterOf(new URLSearchParams('from=2026-01-30&to=2026-01-31')));
    expect(Date.parse(query.to ?? '') - Date.parse(query.from ?? '')).toBe(2 * 86_400_000);
    expect(auditQuery(filterOf(new URLSearchParams('from=yesterday&result=x')))).toEqual({});
  });
});
