// The JSON of the Java package myrctl.edit. It is private to one build, so api/openapi.yaml lacks it.

export type EditState = {
  /** Grows with each change. */
  version: number;
  repository: string;
  fleet: string;
  fleets: string[];
  sampleAgent: string;
  sampleAgents: string[];
  pipeline: string;
  pipelines: string[];
  draft: Draft;
  /** What the collector rejects. */
  issues: Issue[];
  sources: {
    saved: string[];
    lineReceivers: string[];
    podReceivers?: string[];
    maxRecords: number;
    maxBytes: number;
  };
  /** The labels of all loaded samples, which the review runs. */
  samples: string[];
  sample?: { label: string; notes: string[] };
  tap?: { running: boolean; host: string; messages: string[]; error?: string };
  preview: { status: 'empty' } | { status: 'failed'; message: string } | ReadyPreview;
};

export type Issue = {
  message: string;
  severity?: 'error' | 'warning';
  file?: string;
  line?: number;
};

export type Draft = {
  blueprint: string;
  scope: string;
  scopes: { id: string; title: string; fleets: string[] }[];
  pipelines: {
    id: string;
    /** The receivers whose data reaches it, also through other pipelines. */
    sources: string[];
    receivers: Step[];
    processors: Step[];
    exporters: Step[];
  }[];
  parameters: Parameter[];
  files: { path: string; text: string }[];
  /** `conflict` says why an operation no longer applies; it is empty otherwise. */
  operations: { title: string; conflict: string; notes: string[] }[];
  problems: Issue[];
};

export type Step = {
  id: string;
  title: string;
  file: string;
  line: number;
  fields: Parameter[];
  isNew: boolean;
  /** What it loses, as sentences. */
  loses: string[];
  /** Why it cannot be moved or removed; empty if it can. */
  locked: string;
  /** The name of the source or destination that it belongs to, if it belongs to one. */
  reference?: string;
};

/** Parameter values as typed, by name. */
export type Values = Record<string, string>;

export type Parameter = {
  name: string;
  type: string;
  description: string;
  required: boolean;
  value: string;
  example: string;
  /** For a list, those of each element. */
  choices: string[];
  /** A constant of `ParameterSyntax`; absent for a parameter of the blueprint. */
  syntax?: string;
};

export type Entry = {
  name: string;
  title: string;
  category: string;
  summary: string;
  keywords: string[];
  loses: string[];
  signals: string[];
  needs: string[];
  fields: Parameter[];
};

/** A catalogue entry with values from a record, or from one of its fields. */
export type RecordAction = { title: string; entry: string; values: Values; field?: string };

export type Operation =
  | { type: 'add'; entry: string; values: Values; pipeline?: string }
  | { type: 'parameters'; step?: string; values: Values }
  | { type: 'yaml'; file: string; before: string; text: string }
  | { type: 'move'; pipeline: string; step: string; to: number }
  | { type: 'remove'; pipeline: string; step: string }
  | { type: 'scope'; scope: string };

export type PodNames = { namespace?: string; pod?: string; container?: string };

export type RecordsRequest =
  | ({
      kind: 'text';
      text: string;
      encoding?: string;
      name?: string;
      receiver?: string;
      format?: 'lines' | 'otlp';
    } & PodNames)
  | { kind: 'saved'; name: string }
  | { kind: 'tap'; agent: string; seconds: number };

export type TapPlan = { agent: string; host: string; warnings: string[] };

export type ReadyPreview = {
  status: 'ready';
  total: Effect;
  steps: StepPreview[];
  /** The draft against the files on disk. */
  volume: { exporter: string; text: string }[];
  findings: Finding[];
  /** For each pipeline with several findings, the mask that resolves them all. */
  masks: Mask[];
  notes: string[];
};

/** `mask` resolves it. `excerpt` is from a record, or empty. */
export type Finding = { text: string; excerpt?: string; mask?: Mask };
export type Mask = { title: string; pipeline: string; values: Values };

export type StepPreview = { id: string; effect?: Effect; notPreviewed?: string };

export type Effect = {
  recordsIn: number;
  recordsOut: number;
  dropped: number;
  changed: number;
  added: number;
  bytesIn: number;
  bytesOut: number;
  gbPerDayIn?: number;
  gbPerDayOut?: number;
};

export type RowFilter = 'all' | 'changed' | 'same' | 'dropped';
export type Rows = { version: number; total: number; rows: Row[]; metrics: RankedMetric[] };
/** With the number of its series, and of the values of each label. */
export type RankedMetric = Ranked & { labels: Ranked[] };
type Ranked = { name: string; count: number; drop: RecordAction };
export type Row = {
  index: number;
  outcome: 'same' | 'changed' | 'dropped' | 'added';
  before?: RecordView;
  after?: RecordView;
};
export type RecordView = { summary: string; fields: RecordField[] };
export type RecordField = { name: string; value: string; change?: 'added' | 'removed' | 'changed' };

/** `tested` is less than `total` if the pattern and the texts are too long for all of them. */
export type Matches =
  | { problem: string }
  | {
      total: number;
      tested: number;
      matched: number;
      examples: { before: string; match: string; after: string; groups: RecordField[] }[];
      unmatched: string[];
    };

export type SaveOptions = {
  test: boolean;
  includeUncommitted: boolean;
  factors: Values;
  /** The sources and services that the user means to drop completely. */
  dropsAll: string[];
};

export type SavePlan = {
  id: string;
  fleets: { name: string; note: string }[];
  files: {
    path: string;
    kind: 'edit' | 'effect' | 'test' | 'golden' | 'uncommitted';
    isNew: boolean;
    diff: string;
  }[];
  effects: { key: string; fleet: string; component: string; factor: string; basis: string }[];
  drops: { name: string; text: string; losesEverything: boolean }[];
  /** As in the commit message and the pull request, without sensitive values. */
  findings: string[];
  /** How many of them the new test causes. */
  testFindings: number;
  volume: string[];
  notes: string[];
  /** The reason; empty if a test can be added. */
  testUnavailable: string;
  uncommitted: string[];
  /** The reason; empty if myrctl can commit. */
  commitUnavailable: string;
  branch: string;
  message: string;
};

/** Without a commit, the texts about it are empty. */
export type Saved = {
  files: string[];
  branch: string;
  commit: string;
  pushCommand: string;
  description: string;
};
