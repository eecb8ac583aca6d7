import { ago } from './data.mjs';

/**
 * @typedef {import('../../src/shared/api/types').ChannelInfo} ChannelInfo
 * @typedef {import('../../src/shared/api/types').Release} Release
 * @typedef {import('../../src/shared/api/types').ReleaseChange} ReleaseChange
 * @typedef {import('../../src/shared/api/types').ReleaseDetail} ReleaseDetail
 * @typedef {import('../../src/shared/api/types').ReleaseSummary} ReleaseSummary
 */

const DAY = 86_400_000;
const DISTRIBUTION = 'otelcol-contrib';

/** @param {string} component @param {string} text @param {Partial<ReleaseChange>} more @returns {ReleaseChange} */
function change(component, text, more) {
  return {
    version: '0.151.0',
    component,
    text,
    issues: [{ number: 4711, url: 'https://github.com/example/collector/issues/4711' }],
    scope: 'component',
    agents: 0,
    usedBy: [],
    ...more,
  };
}

/** @returns {Release} */
function newest() {
  return {
    distribution: DISTRIBUTION,
    version: '0.151.0',
    tag: 'v0.151.0',
    publishedAt: ago(2 * DAY),
    prerelease: false,
    htmlUrl: 'https://github.com/example/releases/releases/tag/v0.151.0',
    breakingChanges: [
      change('receiver/filelog', 'Refuses `include` without a path\nName at least one file.', {
        agents: 42,
        usedBy: [
          {
            fleet: 'edge',
            component: 'receiver/file_log',
            agents: 42,
            file: 'blueprints/edge.yaml',
            line: 12,
          },
        ],
      }),
      change('receiver/kafka', 'Has no `brokers` any more', {}),
      change('all', 'Needs a newer kernel', { scope: 'general' }),
    ],
    deprecations: [],
    assets: [
      {
        name: 'otelcol-contrib_0.151.0_linux_amd64.tar.gz',
        os: 'linux',
        arch: 'amd64',
        format: 'tar.gz',
        url: 'https://github.com/example/file',
        size: 112_000_000,
        hasChecksum: true,
        hasSignature: true,
      },
    ],
    detectedAt: ago(2 * DAY),
  };
}

/** @param {string} version @param {Partial<ReleaseSummary>} more @returns {ReleaseSummary} */
function summary(version, more) {
  return {
    distribution: DISTRIBUTION,
    version,
    prerelease: false,
    publishedAt: ago(16 * DAY),
    isLatest: false,
    breakingCount: 0,
    deprecationCount: 0,
    platforms: 13,
    completePlatforms: 13,
    detectedAt: ago(16 * DAY),
    ...more,
  };
}

export function fakeReleases() {
  const release = newest();
  return {
    list: () => ({
      items: [
        summary('0.151.0', {
          isLatest: true,
          breakingCount: 3,
          publishedAt: release.publishedAt,
          ...(release.acknowledgedAt ? { acknowledgedAt: release.acknowledgedAt } : {}),
        }),
        summary('0.150.0', { deprecationCount: 1 }),
      ],
      total: 2,
      limit: 500,
      offset: 0,
      source: {
        enabled: true,
        name: 'api.github.com/example/releases',
        checkedAt: ago(60_000),
        succeededAt: ago(3 * 3_600_000),
        failingSince: ago(2 * 3_600_000),
        problem: 'api.github.com is rate limiting requests until 14:00',
        nextCheckAt: ago(-600_000),
      },
    }),
    /** @returns {ReleaseDetail} */
    detail: () => ({
      release,
      isLatest: true,
      fleetsBehind: [
        {
          fleet: 'edge',
          targetVersion: '0.149.0',
          source: 'git',
          agents: 42,
          file: 'fleets/edge.yaml',
        },
      ],
      agentsBehind: 42,
      gitopsSnippet: 'spec:\n  collector:\n    version: "0.151.0"\n',
      updatableFleets: [{ fleet: 'edge', allowed: true }],
    }),
    /** @param {string} from */
    compare: (from) => ({
      distribution: DISTRIBUTION,
      from,
      to: '0.151.0',
      versions: ['0.151.0', '0.150.0'],
      breakingChanges: [
        ...release.breakingChanges,
        change('exporter/otlp', 'Wants a name', { version: '0.150.0' }),
      ],
      deprecations: [],
      problems: ['the changelog has no heading for 0.150.0'],
    }),
    acknowledge: () => {
      release.acknowledgedAt = new Date().toISOString();
      release.acknowledgedByName = 'admin';
      return release;
    },
  };
}

/** @returns {ChannelInfo[]} */
export function fakeChannels() {
  return [
    {
      name: 'on-call',
      type: 'slack',
      target: 'https://hooks.slack.com',
      events: ['rollout.*', 'gitops.sync_failed'],
      minSeverity: 'warning',
      signed: false,
      lastEvent: 'rollout.paused',
      lastAt: ago(3_600_000),
      succeededAt: ago(3_600_000),
    },
    {
      name: 'tickets',
      type: 'webhook',
      target: 'https://tickets.example.org',
      events: [],
      minSeverity: 'info',
      signed: true,
      lastEvent: 'release.breaking',
      lastAt: ago(DAY),
      failingSince: ago(2 * DAY),
      problem: 'tickets.example.org is not accepting connections on port 443',
    },
  ];
}
