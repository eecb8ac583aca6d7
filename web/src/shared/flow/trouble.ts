import type { FlowComponent, FlowDropping } from '../api/types';
import { listText, percentText } from '../lib/numbers';

/** What collectors report now, for one agent or summed over a fleet. */
export type Flow = {
  components: readonly FlowComponent[];
  dropping: readonly FlowDropping[];
  /** A log entry before this time (epoch milliseconds) is history, not a current problem. */
  errorsSince: number;
};

export type Trouble = {
  tone: 'failed' | 'attention';
  text: string;
  /** The collector's own error, shortened. */
  cause: string | undefined;
  /** The signals that are affected; empty if only a log entry is known. */
  signals: readonly string[];
};

/** Such as `exporter/otlp_http/gateway`. */
export function refOf(component: { kind: string; id: string }): string {
  return `${component.kind}/${component.id}`;
}

const REASONS: Record<FlowDropping['reason'], string> = {
  export_failed: 'exports are failing',
  queue_stalled: 'queue is not draining',
  refused: 'refusing data',
};

export function troubleOf(component: FlowComponent, flow: Flow): Trouble | undefined {
  const { lastError, signals } = component;
  const recent = lastError && Date.parse(lastError.time) >= flow.errorsSince;
  const cause = recent ? lastError.cause : undefined;
  const exporter = component.kind === 'exporter';
  const losing = signals.filter((each) => each.refused + each.failed > 0);
  if (losing.length > 0) {
    const lost = losing.reduce((sum, each) => sum + each.refused + each.failed, 0);
    const passed = losing.reduce((sum, each) => sum + (exporter ? each.sent : each.accepted), 0);
    const names = losing.map((each) => each.signal);
    const what = names.length > 1 ? 'data' : listText(names);
    const text = `${percentText(lost, lost + passed)} of ${what} ${exporter ? 'dropped' : 'refused'}`;
    return { tone: 'failed', text, cause, signals: names };
  }
  const dropping = flow.dropping.filter(
    (each) => each.componentKind === component.kind && each.componentId === component.id,
  );
  if (dropping[0]) {
    const names = dropping.map((each) => each.signal);
    return { tone: 'failed', text: REASONS[dropping[0].reason], cause, signals: names };
  }
  return recent ? { tone: 'attention', text: 'logged a problem', cause, signals: [] } : undefined;
}
