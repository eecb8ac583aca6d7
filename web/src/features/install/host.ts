import type { InstallBundles, InstallCommandsRequest } from '../../shared/api/types';

/** What a person says of a new host. The enrollment token stands beside it, in the browser only. */
export type Host = {
  platform: string;
  fleet: string;
  site: Record<string, string>;
  /** Whether the command has the token in it, or reads it from a file of the host. */
  tokenFrom: 'command' | 'file';
  tokenFile: string;
};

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
  const attributes = Object.fromEntries(
    Object.entries(host.site)
      .map(([key, value]) => [key, value.trim()])
      .filter(([, value]) => value !== ''),
  );
  const fromFile = host.tokenFrom === 'file';
  return {
    variant: fromFile ? 'token_file' : plain ? 'lab' : 'token_inline',
    platforms: [host.platform],
    attributes,
    ...(host.fleet && { fleet: host.fleet }),
    ...(fromFile && {
      tokenFiles: { [isWindows(host.platform) ? 'windows' : 'linux']: host.tokenFile.trim() },
    }),
  };
}

/** The command as it is copied: the one place where token and command meet. */
export function withToken(command: string, placeholder: string | undefined, token: string): string {
  return placeholder && isToken(token) ? command.split(placeholder).join(token) : command;
}
