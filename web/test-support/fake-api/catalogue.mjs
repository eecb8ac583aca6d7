/**
 * @typedef {import('../../src/shared/api/types').CatalogueEntry} CatalogueEntry
 * @typedef {import('../../src/shared/api/types').CataloguePreview} CataloguePreview
 */

/** @type {CatalogueEntry[]} */
export const fakeCatalogue = [
  {
    name: 'log-files',
    title: 'Log files',
    category: 'source',
    summary: 'Follows log files, one record per line.',
    signals: ['logs'],
    tested: 'end-to-end',
    needs: ['Read access to the files.'],
    loses: [],
    keywords: [],
    parameters: [
      {
        name: 'include',
        blueprintName: 'logFilesInclude',
        type: 'list',
        description: 'Glob patterns of the files to follow.',
        required: true,
        value: '/var/log/app/*.log',
        allowed: [],
      },
      {
        name: 'startAt',
        blueprintName: 'logFilesStartAt',
        type: 'string',
        description: 'Where to start.',
        required: false,
        value: 'end',
        allowed: ['end', 'beginning'],
      },
    ],
  },
];

/** @type {CataloguePreview} */
export const fakeCataloguePreview = {
  command: "myrctl add log-files --blueprint edge-agent --param 'include=/var/log/app/*.log'",
  blueprint: 'edge-agent',
  file: 'blueprints/edge-agent.yaml',
  fleets: ['edge'],
  pipelines: ['logs'],
  needs: ['Read access to the files.'],
  notes: [],
  yaml: 'sources:\n  - use: log-files\n',
  host: 'edge-001',
  diff: '@@ -1 +1,2 @@\n receivers:\n+  file_log/log-files:\n',
  issues: [],
};
