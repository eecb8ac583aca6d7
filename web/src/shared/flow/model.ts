import type { Pipeline, PipelineComponent, PipelineGraph } from '../api/types';
import { percentText } from '../lib/numbers';
import { perDayText, volumeText } from './bytes';
import { rateText } from './text';
import { type Failures, type Flow, refOf, type Trouble, troubleOf, worstOf } from './trouble';

export type Side = 'receivers' | 'exporters';
type Role = Side | 'processors';

/** A box in the graph. A connector has one on each side; a processor has one in each pipeline. */
export type GraphNode = PipelineComponent & {
  key: string;
  /** Equal for all boxes of one component. */
  ref: string;
  /** A rate, the share that a processor removes, or where a connector leads. */
  note: string | undefined;
  /** Of a receiver or exporter, if any component has bytes: in short, and with the agents covered. */
  volume?: { short: string; full: string } | undefined;
  trouble: Trouble | undefined;
};

/** From a receiver to a pipeline, or from a pipeline to an exporter. */
export type Edge = {
  node: GraphNode;
  member: PipelineComponent;
  /** Items per second; absent unless the counters determine it for this pipeline. */
  rate: number | undefined;
  label: string | undefined;
  failing: boolean;
};

export type Lane = Omit<Pipeline, Role> & Record<Side, Edge[]> & { processors: GraphNode[] };

/** Joins the structure with the collectors' counters, which name components but no pipelines. */
export function lanesOf(graph: PipelineGraph, flow: Flow | undefined, failures?: Failures): Lane[] {
  const reported = new Map(flow?.components.map((each) => [refOf(each), each]));
  const figuresOf = (member: PipelineComponent, signal: string) =>
    reported.get(refOf(member))?.signals.find((each) => each.signal === signal);
  const nodeOf = (member: PipelineComponent, key: string, note: string | undefined): GraphNode => {
    const component = reported.get(refOf(member));
    const trouble = worstOf(
      component && flow && troubleOf(component, flow),
      failures?.get(refOf(member)),
    );
    return { ...member, key, ref: refOf(member), note, trouble };
  };

  const hasBytes = flow?.components.some((each) => each.bytes) ?? false;
  const volumeOf = (member: PipelineComponent): GraphNode['volume'] => {
    const component = reported.get(refOf(member));
    if (!hasBytes || !component || member.kind === 'connector') return undefined;
    const { bytes } = component;
    if (!bytes) return { short: 'size not measured', full: 'size not measured' };
    const short = `${bytes.unmeasuredAgents > 0 ? '≥ ' : ''}${perDayText(bytes.perSecond)}`;
    return { short, full: `${volumeText(bytes)}, uncompressed` };
  };

  const ends = new Map<string, GraphNode>();
  const endOf = (side: Side, member: PipelineComponent): GraphNode => {
    const key = `${side} ${member.id}`;
    const signals = reported.get(refOf(member))?.signals ?? [];
    const total = signals.reduce((sum, each) => sum + passed(side, each), 0);
    let note: string | undefined;
    if (member.kind === 'connector') note = connectorNote(graph, side, member.id);
    else if (signals.length > 0) note = `${rateText(total)} ${side === 'receivers' ? 'in' : 'out'}`;
    const node = ends.get(key) ?? {
      ...nodeOf(acrossPipelines(graph, side, member), key, note),
      volume: volumeOf(member),
    };
    ends.set(key, node);
    return node;
  };

  const edgeOf = (pipeline: Pipeline, side: Side, member: PipelineComponent): Edge => {
    const node = endOf(side, member);
    // A receiver gives every pipeline all that it accepts; an exporter counts the sum of its pipelines.
    const known =
      (side === 'receivers' && !member.partial) || isOnlyUser(graph, pipeline, side, member);
    const figures = known ? figuresOf(member, pipeline.signal) : undefined;
    const failed = figures ? figures.refused + figures.failed : 0;
    const rate = figures && passed(side, figures);
    let label = rate === undefined ? undefined : rateText(rate);
    if (side === 'exporters' && failed > 0) label = `${rateText(failed)} failed`;
    const failing =
      node.trouble?.tone === 'failed' && node.trouble.signals.includes(pipeline.signal);
    return { node, member, rate, label, failing };
  };

  const processorOf = (pipeline: Pipeline, member: PipelineComponent): GraphNode => {
    const known = isOnlyUser(graph, pipeline, 'processors', member);
    const figures = known ? figuresOf(member, pipeline.signal) : undefined;
    const removed = figures ? figures.accepted - figures.sent : 0;
    const note =
      figures && removed > figures.accepted / 100
        ? `−${percentText(removed, figures.accepted)}`
        : undefined;
    return nodeOf(member, `processors ${pipeline.id} ${member.id}`, note);
  };

  return upstreamFirst(graph.pipelines).map((pipeline) => ({
    ...pipeline,
    receivers: pipeline.receivers.map((each) => edgeOf(pipeline, 'receivers', each)),
    processors: pipeline.processors.map((each) => processorOf(pipeline, each)),
    exporters: pipeline.exporters.map((each) => edgeOf(pipeline, 'exporters', each)),
  }));
}

/** The boxes of a pipeline, in the order in which data passes them. */
export function nodesOf(lane: Lane): GraphNode[] {
  const ends = (side: Side) => lane[side].map((edge) => edge.node);
  return [...ends('receivers'), ...lane.processors, ...ends('exporters')];
}

function passed(side: Side, figures: { accepted: number; sent: number }): number {
  return side === 'receivers' ? figures.accepted : figures.sent;
}

/** Whether no other pipeline of the signal uses the component, or may do so through a reference. */
function isOnlyUser(
  graph: PipelineGraph,
  pipeline: Pipeline,
  role: Role,
  member: PipelineComponent,
): boolean {
  const mayUse = (other: Pipeline) =>
    other[role].length === 0
      ? role !== 'processors' // the whole pipeline is a reference
      : other[role].some((each) => each.id === member.id || isOpaque(each));
  return (
    !graph.truncated &&
    !graph.pipelines.some(
      (other) => other !== pipeline && other.signal === pipeline.signal && mayUse(other),
    )
  );
}

function isOpaque(member: PipelineComponent): boolean {
  return member.kind === 'reference' || member.kind === 'redacted';
}

/** A shared box is added, removed or partial only if it is so in each of its pipelines. */
function acrossPipelines(
  graph: PipelineGraph,
  side: Side,
  member: PipelineComponent,
): PipelineComponent {
  const all = graph.pipelines.flatMap((each) => each[side]).filter(({ id }) => id === member.id);
  const everywhere = all.every((each) => each.change === member.change);
  const changed = all.some((each) => each.change === 'changed') ? 'changed' : undefined;
  return {
    ...member,
    change: everywhere ? member.change : changed,
    changedSettings: [...new Set(all.flatMap((each) => each.changedSettings))],
    partial: all.every((each) => each.partial),
  };
}

function connectorNote(graph: PipelineGraph, side: Side, id: string): string {
  const other = side === 'receivers' ? 'exporters' : 'receivers';
  const names = graph.pipelines
    .filter((pipeline) => pipeline[other].some((each) => each.id === id))
    .map((pipeline) => pipeline.id);
  return `${side === 'receivers' ? 'from' : 'to'} ${names.join(', ') || 'no pipeline'}`;
}

/** A pipeline that feeds another through a connector comes before it. */
function upstreamFirst(pipelines: readonly Pipeline[]): Pipeline[] {
  const seen = new Set<Pipeline>();
  const visit = (pipeline: Pipeline): Pipeline[] => {
    if (seen.has(pipeline)) return [];
    seen.add(pipeline);
    const inputs = pipeline.receivers
      .filter(({ kind }) => kind === 'connector')
      .map(({ id }) => id);
    const upstream = pipelines.filter((each) =>
      each.exporters.some(({ id }) => inputs.includes(id)),
    );
    return [...upstream.flatMap(visit), pipeline];
  };
  return pipelines.flatMap(visit);
}
