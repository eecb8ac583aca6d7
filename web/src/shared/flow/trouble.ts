import type { AgentSummary, FlowComponent, FlowDropping } from '../api/types';
import { serverNow } from '../lib/clock';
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
  /** The signals that are affected; empty if no counter shows the problem. */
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

/** The collector warns of an old name or setting at every start, and the component works. */
function isDeprecation(message: string): boolean {
  return /\bdeprecated\b/i.test(message) && !/\b(fail|error|drop)/i.test(message);
}

/** Of the queues in which data waits, the one that is full first. */
export function firstToFill(dropping: readonly FlowDropping[]): FlowDropping | undefined {
  const time = ({ fullAt }: FlowDropping) =>
    fullAt ? Date.parse(fullAt) : Number.MAX_SAFE_INTEGER;
  return dropping.filter((each) => each.queued).sort((a, b) => time(a) - time(b))[0];
}

/** Rounded down, because it is a deadline. */
function timeLeft(until: string): string {
  const minutes = Math.floor((Date.parse(until) - serverNow()) / 60_000);
  if (minutes < 120) return minutes < 1 ? 'under 1 min' : `${minutes} min`;
  return minutes < 2_880 ? `${Math.floor(minutes / 60)} h` : `${Math.floor(minutes / 1_440)} d`;
}

export function troubleOf(component: FlowComponent, flow: Flow): Trouble | undefined {
  const { lastError, signals } = component;
  const recent =
    lastError &&
    Date.parse(lastError.time) >= flow.errorsSince &&
    !isDeprecation(lastError.message);
  const cause = recent ? lastError.cause : undefined;
  const exporter = component.kind === 'exporter';
  const losing = signals.filter((each) => each.refused + each.failed > 0);
  if (losing.length > 0) {
    const lost = losing.reduce((sum, each) => sum + each.refused + each.failed, 0);
    const passed = losing.reduce((sum, each) => sum + (exporter ? each.sent : each.accepted), 0);
    const names = losing.map((each) => each.signal);
    const what = names.length > 1 ? 'data' : listText(names);
    const silent = losing.some((each) => each.silentLoss);
    const how = silent ? 'lost silently' : exporter ? 'dropped' : 'refused';
    const text = `${percentText(lost, lost + passed)} of ${what} ${how}`;
    return { tone: 'failed', text, cause, signals: names };
  }
  const dropping = flow.dropping.filter(
    (each) => each.componentKind === component.kind && each.componentId === component.id,
  );
  const affected = dropping.map((each) => each.signal);
  const loss = dropping.find((each) => !each.queued);
  if (loss) {
    const text = loss.silentLoss ? 'data is lost silently' : REASONS[loss.reason];
    return { tone: 'failed', text, cause, signals: affected };
  }
  const queued = firstToFill(dropping);
  if (queued) {
    const text = queued.fullAt ? `queued, full in ${timeLeft(queued.fullAt)}` : 'data is queued';
    return { tone: 'attention', text, cause, signals: affected };
  }
  return recent ? { tone: 'attention', text: 'logged a problem', cause, signals: [] } : undefined;
}

/** Components that an agent's failure names, by {@link refOf}. A collector that fails reports no rates. */
export type Failures = ReadonlyMap<string, Trouble>;

const KIND = '(?<kind>receiver|processor|exporter|connector|extension)';

/** How a start, a validation and a health report name a component. */
const NAMINGS = [
  `failed to (?:start|create) "(?<id>[^"]+)" ${KIND}[^:]*: (?<cause>.+)`,
  `failed to (?:start|create) ${KIND} "(?<id>[^"]+)"[^:]*: (?<cause>.+)`,
  `(?:^| )${KIND}(?:s::|:)(?<id>[^\\s:]+):{1,2} ?(?<cause>.+)`,
].map((pattern) => new RegExp(pattern));

/** The component's trouble. Counters that show a loss say more than a failure's text. */
export function worstOf(reported: Trouble | undefined, failure: Trouble | undefined) {
  return reported?.tone === 'failed' ? reported : (failure ?? reported);
}

/** `named` adds the host to the text, for a graph of several agents. */
export function failuresOf(
  agents: readonly Pick<AgentSummary, 'hostname' | 'state' | 'healthState' | 'cause'>[],
  named: boolean,
): Failures {
  const failures = new Map<string, Trouble>();
  for (const { hostname, state, healthState, cause: text = '' } of agents) {
    if (state !== 'config_failed' && healthState !== 'unhealthy') continue;
    const { kind, id, cause } = NAMINGS.map((each) => each.exec(text)).find(Boolean)?.groups ?? {};
    if (!kind || !id || failures.has(refOf({ kind, id }))) continue;
    // After a rollback, the component that runs is not the one that failed.
    const what = state === 'config_failed' ? 'config failed' : 'failing';
    const where = named ? ` on ${hostname}` : '';
    failures.set(refOf({ kind, id }), { tone: 'failed', text: what + where, cause, signals: [] });
  }
  return failures;
}
