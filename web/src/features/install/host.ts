import type { InstallBundles, InstallCommandsRequest } from '../../shared/api/types';

/** What a person says of a new host. The enrollment token stands beside it, in the browser only. */
export type Host = {
  platform: string;
  fleet: string;
  site: Record<string, string>;
  tokenFrom: (typeof TOKEN_SOURCES)[number]['id'];
  tokenFile: string;
  /** The rest applies to Linux hosts only. */
  allow: string[];
  network: Partial<Record<NetworkKey, string>>;
};

export const TOKEN_SOURCES = [
  { id: 'prompt', label: 'The command asks for it' },
  { id: 'command', label: 'From the command, which stays in the shell history' },
  { id: 'file', label: 'From a file on the host, which the installer deletes' },
] as const;

export const HOST_PACKAGES = [
  {
    name: 'connection',
    label: 'Connection',
    note: "Replace the host's credential, its CA bundle and the server's URL. A compromised server could move the host to another server.",
  },
  {
    name: 'secrets',
    label: 'Secrets',
    note: "Write the exporter keys that the host's fleet may use. Needs a token that is limited to the expected fleet.",
  },
  {
    name: 'supervisor',
    label: 'Supervisor',
    note: 'Install another signed version of the supervisor.',
  },
  {
    name: 'updater',
    label: 'Updater',
    note: 'Install another signed version of the updater, which runs as root.',
  },
] as const;

export const NETWORK_FIELDS = [
  { key: 'caFile', label: "Server's CA file", example: 'only without install.caFile' },
  { key: 'proxyUrl', label: 'Proxy URL', example: 'http://proxy.example.com:3128' },
  { key: 'clientCertFile', label: 'Client certificate file', example: '/root/host.crt' },
  { key: 'clientKeyFile', label: 'Client key file', example: '/root/host.key' },
] as const;

type NetworkKey = (typeof NETWORK_FIELDS)[number]['key'];

export const REQUIRED_FIELDS = [
  { key: 'site.type', label: 'Site type', example: 'store' },
  { key: 'site.id', label: 'Site ID', example: '0042' },
] as const;

export const MORE_FIELDS = [
  { key: 'site.name', label: 'Site name', example: 'Main Street' },
  { key: 'site.country', label: 'Country', example: 'DE' },
  { key: 'site.region', label: 'Region', example: 'Berlin' },
  { key: 'site.timezone', label: 'Time zone', example: 'Europe/Berlin' },
  { key: 'deployment.environment.name', label: 'Environment', example: 'production' },
] as const;

const TOKEN = /^myre_[A-Za-z0-9_-]{32,120}$/;

export function isToken(text: string): boolean {
  return TOKEN.test(text);
}

export function isWindows(platform: string): boolean {
  return platform.startsWith('windows/');
}

export function tokenFileExample(platform: string): string {
  return isWindows(platform) ? 'C:\\ProgramData\\enrollment-token.txt' : '/root/enrollment-token';
}

/** "linux/amd64" as people say it. */
export function platformText(platform: string): string {
  const [os, arch] = platform.split('/');
  const system = os === 'windows' ? 'Windows' : os === 'linux' ? 'Linux' : (os ?? '');
  return `${system}, ${arch === 'amd64' ? 'x86-64' : 'ARM 64'}`;
}

/** The platforms that hosts may have, the usual one first. */
export function platformsOf(bundles: InstallBundles): string[] {
  return bundles.items.map(({ platform }) => platform).sort();
}

/**
 * @param plain whether hosts reach the server over http, as a development server
 */
export function requestOf(host: Host, plain: boolean): InstallCommandsRequest {
  const fromFile = host.tokenFrom === 'file';
  return {
    variant:
      host.tokenFrom !== 'command' ? `token_${host.tokenFrom}` : plain ? 'lab' : 'token_inline',
    deleteTokenFile: true,
    platforms: [host.platform],
    attributes: filled(host.site),
    ...(!isWindows(host.platform) && {
      // A command with a token file is for automation, which stores it.
      oneLine: !fromFile,
      ...filled(host.network),
      ...(host.allow.length > 0 && { allow: host.allow }),
    }),
    ...(host.fleet && { fleet: host.fleet }),
    ...(fromFile && {
      tokenFiles: { [isWindows(host.platform) ? 'windows' : 'linux']: host.tokenFile.trim() },
    }),
  };
}

function filled(fields: Record<string, string>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(fields)
      .map(([key, value]) => [key, value.trim()])
      .filter(([, value]) => value !== ''),
  );
}

/** The command as it is copied: the one place where token and command meet. */
export function withToken(command: string, placeholder: string | undefined, token: string): string {
  return placeholder && isToken(token) ? command.split(placeholder).join(token) : command;
}
