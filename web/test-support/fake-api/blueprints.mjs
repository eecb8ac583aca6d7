/**
 * @typedef {import('../../src/shared/api/types').Blueprint} Blueprint
 * @typedef {import('../../src/shared/api/types').BlueprintDetail} BlueprintDetail
 * @typedef {import('../../src/shared/api/types').Fleet} Fleet
 * @typedef {import('../../src/shared/api/types').RenderResponse} RenderResponse
 */

const COMMIT = 'a1b2c3d4e5f60718293a4b5c6d7e8f9001122334';

/** @param {string} name @param {number} [line] */
const source = (name, line = 1) => ({ path: `blueprints/${name}.yaml`, line, commit: COMMIT });

/** One below all others. @param {Fleet[]} fleets @returns {Blueprint[]} */
export function fakeBlueprints(fleets) {
  const leaves = [...new Set(fleets.map((fleet) => fleet.blueprint))];
  if (leaves.length === 0) return [];
  const common = { displayName: '', labels: {}, fragments: 0, usedBy: [], extendedBy: [] };
  return [
    {
      ...common,
      name: 'base',
      description: 'Receiver, limits and the way to the gateway that all collectors share',
      extendedBy: leaves,
      source: source('base'),
    },
    ...leaves.map((name) => ({
      ...common,
      name,
      description: '',
      parent: 'base',
      fragments: 1,
      usedBy: fleets.filter((fleet) => fleet.blueprint === name).map((fleet) => fleet.name),
      source: source(name),
    })),
  ].sort((a, b) => a.name.localeCompare(b.name));
}

/** @param {Blueprint[]} all @param {string} name @returns {BlueprintDetail | undefined} */
export function blueprintDetail(all, name) {
  const blueprint = all.find((each) => each.name === name);
  if (!blueprint) return undefined;
  const fragment = {
    name: 'no-traces',
    when: '[[ not .params.traces ]]',
    remove: ['service::pipelines::traces'],
    source: source(name, 40),
  };
  /** @type {BlueprintDetail['chain'][number]['references']} */
  const references = [
    {
      role: 'destination',
      name: 'gateway',
      use: 'otlp-grpc',
      pipelines: ['logs', 'metrics'],
      source: source('base', 20),
    },
  ];
  const base = { name: 'base', fragments: [], references, remove: [], source: source('base') };
  return {
    blueprint,
    yaml: `config:\n  receivers:\n    otlp: {}\nextends: base\n`,
    chain: blueprint.parent
      ? [base, { name, fragments: [fragment], remove: [], source: source(name) }]
      : [base],
    parameters: [
      {
        name: 'memoryLimitPercent',
        type: 'int',
        description: "Share of the host's memory that the collector may use",
        required: false,
        defaultValue: '50',
        allowed: [],
        min: '5',
        max: '90',
        declaredBy: 'base',
        source: source('base', 12),
      },
      {
        name: 'environment',
        type: 'string',
        description: '',
        required: true,
        allowed: ['production', 'staging'],
        fromAttribute: 'env',
        declaredBy: 'base',
        source: source('base', 20),
      },
    ],
    usedBy: blueprint.parent ? blueprint.usedBy : all.flatMap((each) => each.usedBy),
    issues: [],
  };
}

/** @param {string} blueprint @returns {RenderResponse} */
export function renderingOf(blueprint) {
  return {
    blueprint,
    fleet: 'edge',
    layers: ['base', blueprint],
    parameters: { memoryLimitPercent: 50, environment: 'production' },
    parameterSources: { memoryLimitPercent: 'default', environment: 'attribute' },
    hash: 'c0ffee'.repeat(11).slice(0, 64),
    body: 'receivers:\n  otlp: {}\nexporters:\n  debug: {}\n',
    issues: [],
  };
}
