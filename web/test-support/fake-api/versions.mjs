import { ago } from './data.mjs';

/**
 * @typedef {import('../../src/shared/api/types').Fleet} Fleet
 * @typedef {import('../../src/shared/api/types').VersionOption} VersionOption
 * @typedef {import('../../src/shared/api/types').VersionOptions} VersionOptions
 */

const FRAME = {
  enabled: true,
  versionRange: '>=0.148.0, <0.151.0',
  allowDowngrade: false,
  requireReason: true,
};

/** @param {string} version @param {Partial<VersionOption>} more @returns {VersionOption} */
function option(version, more) {
  return {
    version,
    selectable: true,
    known: true,
    prerelease: false,
    isLatest: false,
    isCurrentTarget: false,
    isGitVersion: false,
    isDowngrade: false,
    agentsToUpdate: 42,
    breakingCount: 0,
    breakingUsedCount: 0,
    deprecationCount: 0,
    ...more,
  };
}

/**
 * The gateways' choice is suspended, the stores have an operator's, and the others follow Git.
 *
 * @param {Fleet} fleet
 * @returns {VersionOptions}
 */
export function versionOptions(fleet) {
  const gitVersion = fleet.collector.version;
  const common = {
    fleet: fleet.name,
    distribution: 'otelcol-contrib',
    executor: /** @type {const} */ ('webhook'),
    versionPolicy: 'careful',
    platforms: [{ os: 'linux', arch: 'amd64', agents: 42 }],
  };
  const held = fleet.name === 'gateways';
  if (!held && fleet.name !== 'edge') {
    return {
      ...common,
      allowed: false,
      notAllowedCode: 'selection_disabled',
      notAllowedReason: `version is managed in Git; to choose it here, enable spec.update.selection in ${fleet.source.path}`,
      target: {
        version: gitVersion,
        gitVersion,
        source: gitVersion ? 'git' : 'none',
        selectionEnabled: false,
      },
      options: [],
    };
  }
  const version = held ? '0.151.0' : '0.149.1';
  return {
    ...common,
    allowed: true,
    target: {
      ...(held ? {} : { version }),
      gitVersion,
      source: held ? 'hold' : 'ui',
      selectionEnabled: true,
      frame: FRAME,
      selection: {
        fleet: fleet.name,
        version,
        state: held ? 'invalidated' : 'active',
        ...(held
          ? {
              stateReason:
                '0.151.0 is not among the versions that Git now allows: >=0.148.0, <0.151.0',
            }
          : {}),
        selectedBy: 'user:ada',
        selectedAt: ago(7_200_000),
        reason: 'the memory leak of 0.149.0',
      },
    },
    options: [
      option('0.150.0', { isLatest: true, breakingCount: 3, breakingUsedCount: 1 }),
      option('0.149.1', {
        agentsToUpdate: 0,
        ...(held
          ? {}
          : {
              selectable: false,
              isCurrentTarget: true,
              reasonCode: 'current_target',
              reason: 'the fleet has this target',
            }),
      }),
      option('0.149.0', {
        isGitVersion: true,
        isDowngrade: true,
        selectable: false,
        reasonCode: 'downgrade_not_allowed',
        reason: '0.149.0 is older than 0.149.1, and Git does not allow downgrades',
      }),
    ],
  };
}
