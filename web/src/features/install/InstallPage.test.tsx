import { fireEvent, screen, waitFor } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { usableButton } from '../../../test-support/buttons';
import { renderPage } from '../../../test-support/render';
import { get } from '../../shared/api/client';
import { rememberCsrfToken } from '../../shared/api/session';
import { serverNow } from '../../shared/lib/clock';
import { requestOf, withToken } from './host';
import InstallPage from './InstallPage';

const TOKEN = `myre_${'e'.repeat(32)}`;

async function open() {
  const api = await startApi();
  rememberCsrfToken((await get('/auth/me')).csrfToken);
  renderPage(<InstallPage />, '/install?fleet=edge');
  fireEvent.change(await screen.findByLabelText('Site type'), {
    target: { value: 'store' },
  });
  fireEvent.change(screen.getByLabelText('Site ID'), { target: { value: '0042' } });
  return api;
}

describe('adding a host', () => {
  it('defaults to a one-hour token for the fleet that is not in the command', async () => {
    const api = await open();
    fireEvent.click(await usableButton('New token'));
    const show = screen.getByRole<HTMLButtonElement>('button', { name: 'Show the command' });
    await waitFor(() => expect(show.disabled).toBe(false));
    fireEvent.click(show);

    await screen.findByRole('button', { name: 'Copy the token' });
    expect(screen.getByLabelText('Command').textContent).not.toContain(TOKEN);
    const inAnHour = (end: string) => Math.round((Date.parse(end) - serverNow()) / 60_000) === 60;
    expect(api.bodies).toContainEqual(
      expect.objectContaining({ fleet: 'edge', expiresAt: expect.toSatisfy(inAnHour) }),
    );
    expect(api.bodies).toContainEqual(
      expect.objectContaining({ variant: 'token_prompt', deleteTokenFile: true }),
    );

    fireEvent.change(screen.getByLabelText('Expected fleet'), { target: { value: '' } });
    expect(show.disabled).toBe(true);
  });

  it('names a failed release check and its cause', async () => {
    const api = await startApi();
    const source = { enabled: true, name: 'mirror', problem: 'mirror has an unknown CA' };
    api.override('/releases', {
      status: 200,
      body: { items: [], total: 0, limit: 500, offset: 0, source },
    });
    renderPage(<InstallPage />, '/install');

    const notice = await screen.findByText(/mirror has an unknown CA/);
    expect(notice.textContent).toContain("The server can't check for releases");
  });

  it('puts the token into the command in the browser and nowhere else', async () => {
    const api = await open();
    fireEvent.click(screen.getByLabelText(/From the command/));
    fireEvent.click(await usableButton('New token'));
    const show = screen.getByRole('button', { name: 'Show the command' });
    await waitFor(() => expect((show as HTMLButtonElement).disabled).toBe(false));
    fireEvent.click(show);

    const command = await screen.findByLabelText('Command');
    expect(command.textContent).toContain(`echo '${TOKEN}' |`);
    expect(command.textContent).toContain("'site.id' '0042'");
    expect(api.bodies).toContainEqual({
      variant: 'token_inline',
      deleteTokenFile: true,
      oneLine: true,
      allow: ['connection', 'secrets', 'supervisor', 'updater'],
      platforms: ['linux/amd64'],
      attributes: { 'site.type': 'store', 'site.id': '0042' },
      fleet: 'edge',
    });
    expect(JSON.stringify([api.bodies, api.requests, api.headers])).not.toContain(TOKEN);
    await screen.findByText(/Waiting for the host/);
  });

  it('says what the server does first, and tries again by itself', async () => {
    const api = await open();
    const detail = 'the server is still fetching and verifying the installer';
    api.override('/install/commands', {
      status: 503,
      body: {
        title: 'Unavailable',
        status: 503,
        code: 'unavailable',
        detail,
        issues: [{ code: 'bundle_preparing', path: '', message: detail }],
      },
    });
    fireEvent.click(screen.getByLabelText(/From a file on the host/));
    fireEvent.click(screen.getByRole('button', { name: 'Show the command' }));
    await screen.findByText(/is still fetching and verifying the installer/);
    api.restore();
    await screen.findByLabelText('Command', {}, { timeout: 8_000 });
  }, 15_000);

  it('asks for the allowed host packages and the proxy', async () => {
    const api = await open();
    fireEvent.click(screen.getByLabelText(/^Connection/));
    fireEvent.click(screen.getByLabelText(/^Secrets/));
    fireEvent.click(screen.getByLabelText(/^Connection/));
    fireEvent.change(screen.getByLabelText('Proxy URL'), {
      target: { value: 'http://proxy:3128 ' },
    });
    fireEvent.click(screen.getByLabelText(/From a file on the host/));
    fireEvent.click(screen.getByRole('button', { name: 'Show the command' }));

    await screen.findByLabelText('Command');
    expect(api.bodies).toContainEqual(
      expect.objectContaining({
        allow: ['supervisor', 'updater', 'connection'],
        proxyUrl: 'http://proxy:3128',
      }),
    );
  });

  it('says why there is no installer', async () => {
    const api = await startApi();
    api.override('/install/bundles', {
      status: 200,
      body: { source: 'none', reason: 'local_build', items: [] },
    });
    renderPage(<InstallPage />, '/install');
    await screen.findByText(/built from source/);
    // The overview shows this only while there are no agents.
    await screen.findByText(/endpoint: 'wss:\/\/fleet\.example\.net\/v1\/opamp'/);
  });
});

describe('the command', () => {
  it('takes a token as text, whatever it has in it', () => {
    expect(withToken('a @@T@@ b', '@@T@@', TOKEN)).toBe(`a ${TOKEN} b`);
    expect(withToken('a @@T@@ b', '@@T@@', "myre_$&'; reboot")).toBe('a @@T@@ b');
    expect(withToken('a b', undefined, TOKEN)).toBe('a b');
  });

  it('is asked for in the words of the API', () => {
    const host = {
      platform: 'windows/amd64',
      fleet: '',
      site: { 'site.type': ' store ', 'site.name': ' ' },
      tokenFrom: 'file' as const,
      tokenFile: 'C:\\token.txt',
      allow: ['secrets'],
      network: { proxyUrl: 'http://proxy:3128' },
    };
    expect(requestOf(host, true)).toEqual({
      variant: 'token_file',
      deleteTokenFile: true,
      platforms: ['windows/amd64'],
      attributes: { 'site.type': 'store' },
      tokenFiles: { windows: 'C:\\token.txt' },
    });
    expect(requestOf({ ...host, tokenFrom: 'command' }, true).variant).toBe('lab');
  });
});

describe('adding a cluster', () => {
  it('gives the init command, then the Helm command of a fleet with its token', async () => {
    const api = await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    const { opampEndpoint } = await get('/system/info');
    renderPage(<InstallPage />, '/install?on=kubernetes');
    expect((await screen.findByLabelText('Command')).textContent).toContain(
      `myrctl init --kubernetes --server ${opampEndpoint} `,
    );

    await screen.findByRole('option', { name: 'edge' });
    fireEvent.change(screen.getByLabelText('Fleet'), { target: { value: 'edge' } });
    await screen.findByText(/Export BACKEND_KEY and MYRIARCH_ENROLLMENT_TOKEN, then/);
    fireEvent.click(await usableButton('New token'));

    await screen.findByText(/Export BACKEND_KEY, then/);
    expect(JSON.stringify(api.bodies)).not.toContain('expiresAt');
    expect(screen.getByLabelText('Command').textContent).toBe(
      `export MYRIARCH_ENROLLMENT_TOKEN=${TOKEN}\nhelm upgrade --install edge-collector …`,
    );
    expect(JSON.stringify([api.bodies, api.requests, api.headers])).not.toContain(TOKEN);
  });
});
