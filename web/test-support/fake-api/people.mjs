import { ago } from './data.mjs';

/** @typedef {import('../../src/shared/api/types').User} User */

/** @returns {User[]} */
export function fakePeople() {
  return [
    {
      id: 'admin',
      subject: 'admin',
      provider: 'dev',
      name: 'admin',
      role: 'admin',
      roleSource: 'login',
      disabled: false,
      refused: false,
      createdAt: ago(90 * 86_400_000),
      lastLoginAt: ago(3_600_000),
      sessions: 1,
    },
    {
      id: 'dora',
      subject: '00u1a2b3c4d5e6f7g8h9',
      provider: 'oidc',
      name: 'Dora Okafor',
      email: 'dora@example.org',
      role: 'operator',
      roleSource: 'manual',
      disabled: false,
      refused: false,
      createdAt: ago(30 * 86_400_000),
      lastLoginAt: ago(7_200_000),
      sessions: 2,
    },
    {
      id: 'eve',
      subject: '00u9z8y7x6w5v4u3t2s1',
      provider: 'oidc',
      name: 'Eve Lindqvist',
      email: 'eve@example.org',
      role: 'viewer',
      roleSource: 'login',
      disabled: true,
      refused: false,
      createdAt: ago(60 * 86_400_000),
      lastLoginAt: ago(20 * 86_400_000),
      sessions: 0,
    },
  ];
}

/** @param {User[]} people @param {string} caller */
export function peopleSessions(people, caller) {
  return people.flatMap((user) =>
    Array.from({ length: user.sessions }, (_, index) => ({
      id: `${user.id}-${index}`,
      userId: user.id,
      userName: user.name ?? user.subject,
      clientAddress: `192.0.2.${10 + index}`,
      userAgent: index === 0 ? 'Mozilla/5.0 (X11; Linux x86_64) Firefox/150.0' : 'curl/8.5.0',
      createdAt: ago(7_200_000),
      lastUsedAt: ago(60_000 * (index + 1)),
      expiresAt: ago(-36_000_000),
      current: user.id === caller && index === 0,
    })),
  );
}

/** @param {boolean} keep */
export function fakeRevocation(keep) {
  return {
    apiTokens: ['job'],
    enrollmentTokens: [
      {
        id: 'edge',
        name: 'edge',
        effect: keep ? 'keep' : 'expire',
        hostCredentials: 31,
        sharingAgents: 0,
      },
    ],
    changes: [
      { actor: 'token:deploy', action: 'user.update', count: 1, lastAt: '2026-01-01T00:00:00Z' },
    ],
    truncated: false,
  };
}

/** Tokens of programs and of agents; some are in use and end soon. */
export function fakeTokens() {
  return {
    tokens: [
      {
        id: 'deploy',
        name: 'deploy',
        displayPrefix: 'myra_a1b2c3',
        role: /** @type {const} */ ('operator'),
        createdBy: 'user:admin',
        createdAt: ago(80 * 86_400_000),
        expiresAt: ago(-10 * 86_400_000),
        lastUsedAt: ago(120_000),
      },
    ],
    'enrollment-tokens': [
      {
        id: 'edge',
        name: 'edge',
        displayPrefix: 'myre_d4e5f6',
        labels: { site: 'berlin' },
        multiplex: false,
        createdBy: 'user:admin',
        createdAt: ago(40 * 86_400_000),
        lastUsedAt: ago(60_000),
        useCount: 212,
        agents: 40,
        hostCredentials: 31,
      },
    ],
  };
}

export function refusedHosts() {
  const at = new Date().toISOString();
  const items = [
    { id: 'web-1', cause: 'unknown', admission: 'ready', detail: 'claims to be this host' },
    { id: 'web-2', cause: 'revoked', admission: 'never', detail: 'its credential was revoked' },
  ].map((host) => ({
    ...host,
    hostName: host.id,
    address: '192.0.2.1',
    firstRefusedAt: at,
    lastRefusedAt: at,
  }));
  return { items, total: items.length };
}
