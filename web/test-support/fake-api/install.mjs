/** Installers for new hosts, and the commands for them. */
const SHA256 = 'ab'.repeat(32);
const PLACEHOLDER = '@@MYRIARCH_ENROLLMENT_TOKEN@@';

/** @param {string} platform */
const bundleName = (platform) =>
  `myriarch-updater_0.1.0_${platform.replace('/', '_')}.${platform.startsWith('windows') ? 'zip' : 'tar.gz'}`;

export function fakeBundles() {
  return {
    source: 'release',
    version: '0.1.0',
    items: ['linux/amd64', 'linux/arm64', 'windows/amd64'].map((platform) => ({
      name: bundleName(platform),
      platform,
      status: 'ready',
      sha256: SHA256,
      size: 43_000_000,
    })),
  };
}

/** @param {any} request */
export function fakeCommands(request) {
  const [platform = 'linux/amd64'] = request.platforms;
  const isWindows = platform.startsWith('windows');
  const hasToken = ['token_inline', 'lab'].includes(request.variant);
  const options = Object.entries(request.attributes).map(([key, value]) => `'${key}' '${value}'`);
  const command = `sudo sh -c '…' sh 'https://fleet.example.net' ${options.join(' ')}`;
  return {
    variant: request.variant,
    server: 'https://fleet.example.net',
    version: '0.1.0',
    insecure: request.variant === 'lab',
    ...(hasToken && { tokenPlaceholder: PLACEHOLDER }),
    commands: [
      {
        platform,
        shell: isWindows ? 'powershell' : 'bash',
        command: !hasToken ? command : `echo '${PLACEHOLDER}' | ${command}\n`,
        bundle: { name: bundleName(platform), sha256: SHA256, size: 43_000_000 },
      },
    ],
  };
}

/** @param {string} fleet */
export function fakeHelmCommand(fleet) {
  return {
    command: `helm upgrade --install ${fleet}-collector …`,
    variables: ['BACKEND_KEY', 'MYRIARCH_ENROLLMENT_TOKEN'],
    insecure: false,
  };
}
