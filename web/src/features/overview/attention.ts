import type {
  ChangeProblem,
  DestinationOutage,
  GitopsStatus,
  Hold,
  MaskingChange,
  NextAnswer,
  NextStep,
  RevisionStatus,
  RolloutSummary,
  Stats,
} from '../../shared/api/types';
import { agentsLink, countOf } from '../../shared/lib/facets';
import {
  awaitsMoveApproval,
  commitLabel,
  gitopsProblems,
  isHeldBack,
  placedMessage,
} from '../../shared/lib/gitops';
import { findingOf, hasSuspect, revisionWord } from '../../shared/lib/history';
import { listText, plural } from '../../shared/lib/numbers';
import { headlineOf, listedStatus, needsPerson } from '../../shared/lib/rollouts';
import { sentence } from '../../shared/lib/sentence';
import { stateStatus, type Tone } from '../../shared/lib/status';
import { withoutRepeats } from '../../shared/recovery/action';
import type { Runbook } from '../../shared/ui/RunbookLink';

type Trouble = Stats['troubles'][number];
type Statuses = readonly [fleet: string, RevisionStatus][];

const HELD = { tone: 'attention', word: 'A change is held' } as const;

export type Item = {
  id: string;
  tone: Tone;
  text: string;
  to: string;
  link: string;
  details?: string | undefined;
  next?: NextStep | undefined;
  /** The fleets that only wait for this problem to end. */
  waiting?: string[];
  /** Further fleets in which the same commit has the same problem. */
  alsoIn?: string[];
  holds?: Hold[];
  /** By fleet. */
  missingMasking?: Record<string, MaskingChange[]>;
  runbook?: Runbook;
  /** Some of the agents that it is about, and how many there are. */
  agents?: Trouble['agents'];
  count?: number;
};

function gitopsItem(gitops: GitopsStatus, statuses: Statuses): Item[] {
  const problems = gitopsProblems(gitops);
  if (problems === 0) return [];
  const revision = gitops.latestCommit && commitLabel(gitops.latestCommit);
  // Unlike the message, it says since when.
  const unreadable = statuses[0]?.[1].warnings?.find(({ code }) => code === 'git_unreadable');
  const first = gitops.issues.find((issue) => issue.severity === 'error');
  return [
    {
      id: 'gitops',
      tone: 'failed',
      text: gitops.unconfirmedRevision
        ? `Revision ${revision} needs confirmation`
        : awaitsMoveApproval(gitops)
          ? `Revision ${revision} is awaiting approval`
          : gitops.message !== '' || !isHeldBack(gitops)
            ? 'Git sync is failing'
            : `Revision ${revision} was rejected: ${plural(problems, 'error')}`,
      to: '/gitops',
      link: 'Open GitOps',
      details: unreadable?.text || gitops.message || (first && placedMessage(first)),
    },
  ];
}

/** Rollouts that go on only when a person says so. */
export function rolloutItems(rollouts: readonly RolloutSummary[]): Item[] {
  return rollouts.filter(needsPerson).map((rollout) => {
    const { tone, word } = listedStatus(rollout);
    const headline = headlineOf(rollout);
    return {
      id: rollout.id,
      tone,
      text: `Rollout of ${rollout.fleetName}: ${word.toLowerCase()}`,
      to: `/rollouts/${rollout.id}`,
      link: rollout.status === 'waiting_approval' ? 'Review' : 'Open',
      details: (headline.tone === 'failed' && headline.error) || headline.text,
    };
  });
}

function fleetPage(fleet: string) {
  return { to: `/fleets/${encodeURIComponent(fleet)}`, link: 'Open fleet' };
}

/** The same for the problems of one commit that have the same remedy, whatever their fleets. */
function causeOf({ key, severity, commits }: ChangeProblem, answers: readonly NextAnswer[]) {
  const remedy = answers.find(({ recommended }) => recommended)?.kind;
  return commits.length === 1 ? `${commits[0]?.sha} ${severity} ${remedy}` : key;
}

/** One item for each cause, with the next step of the first fleet that has the problem. */
function problemItems(statuses: Statuses): Item[] {
  const fleets = statuses.flatMap(([fleet, { reason }]) => {
    const next = reason?.next;
    const problem = next?.problem;
    return problem ? { fleet, next, problem, waits: fleet !== problem.fleet } : [];
  });
  const items = new Map<string, Item>();
  const byKey = new Map<string, Item>();
  for (const { fleet, next, problem, waits } of fleets.toSorted((a, b) => +a.waits - +b.waits)) {
    const id = causeOf(problem, next.answers);
    const known = byKey.get(problem.key) ?? items.get(id);
    const item: Item = known ?? {
      id,
      tone: problem.severity,
      text: sentence(problem.title),
      ...fleetPage(problem.fleet),
      ...(problem.rolloutId && { to: `/rollouts/${problem.rolloutId}`, link: 'Open rollout' }),
      next,
    };
    if (waits) item.waiting = [...(item.waiting ?? []), fleet];
    else if (known) item.alsoIn = [...(item.alsoIn ?? []), fleet];
    items.set(item.id, item);
    byKey.set(problem.key, item);
  }
  return [...items.values()];
}

/** The rollouts, the Git sync and the fleets that need an operator, with each next step once. */
function changeItems(
  stats: Pick<Stats, 'activeRollouts' | 'regressions' | 'gitopsStatus' | 'revisionStatuses'>,
): Item[] {
  const rollouts = [...(stats.regressions ?? []), ...stats.activeRollouts];
  const statuses = Object.entries(stats.revisionStatuses ?? {}).sort(([a], [b]) =>
    a.localeCompare(b),
  );
  const problems = problemItems(statuses);
  const items = [
    ...problems,
    ...rolloutItems(rollouts).filter(
      ({ id }) => !statuses.some(([, { reason }]) => reason?.next?.problem?.rolloutId === id),
    ),
    ...gitopsItem(stats.gitopsStatus, statuses),
  ];
  for (const [fleet, status] of statuses) {
    const { reason, missingMasking, holds } = status;
    // An approval is routine, and its item already links to the review.
    const next = reason?.code === 'approval' ? undefined : reason?.next;
    const own = rollouts.some((each) => each.id === reason?.rolloutId && each.fleetName === fleet);
    let item = next?.problem
      ? problems.find(({ next, alsoIn = [], waiting = [] }) =>
          [next?.problem?.fleet, ...alsoIn, ...waiting].includes(fleet),
        )
      : items.find(({ id }) => own && id === reason?.rolloutId);
    for (const { code, title, text, details } of status.warnings ?? []) {
      if (code !== 'export_stopped') continue;
      const headline = `Fleet ${fleet}: ${title}`;
      if (item && hasSuspect(fleet, status)) {
        item.tone = 'failed';
        item.details = item.details ? `${item.details}. ${headline}` : headline;
      } else
        items.push({
          id: headline,
          tone: 'failed',
          text: headline,
          details: [text, ...details].map(sentence).join('. '),
          ...fleetPage(fleet),
        });
    }
    if (!item && (holds || missingMasking || (next && next.kind !== 'wait'))) {
      const { tone, word } = holds && status.well ? HELD : revisionWord(status);
      item = {
        id: `fleet ${fleet}`,
        tone,
        text: `Fleet ${fleet}: ${word.toLowerCase()}`,
        details: reason && sentence([reason.text, findingOf(reason)].filter(Boolean).join(': ')),
        ...fleetPage(fleet),
      };
      items.push(item);
    }
    if (!item) continue;
    item.next ??= next;
    if (holds) item.holds = [...(item.holds ?? []), ...holds];
    if (missingMasking) {
      item.missingMasking = { ...item.missingMasking, [fleet]: missingMasking };
      if (missingMasking.some(({ kind }) => kind === 'lost')) item.tone = 'failed';
    }
  }
  const steps = withoutRepeats(items.map(({ next }) => next));
  return items.map((item, index) =>
    problems.includes(item) ? item : { ...item, next: steps[index] },
  );
}

/** What is wrong with agents, the useful half of the text first. */
function textsOf({
  state,
  droppingData,
  cause,
  count,
  fleets,
  advice,
}: Trouble): Pick<Item, 'text' | 'details' | 'runbook'> {
  if (droppingData) {
    return {
      text: `${plural(count, 'agent')} ${count === 1 ? 'is' : 'are'} dropping data`,
      details: cause,
      runbook: 'dropping-data',
    };
  }
  switch (state) {
    case 'several_fleets':
      return {
        text: `Fleets ${listText(fleets)} ${fleets.length === 2 ? 'both' : 'all'} match ${plural(count, 'agent')}`,
        details: 'They keep their last configuration. Raise the priority of one fleet.',
      };
    case 'no_fleet':
      return {
        text: `${plural(count, 'agent')} ${count === 1 ? 'matches' : 'match'} no fleet`,
        details: cause && `${sentence(cause)}.`,
      };
    case 'config_differs':
      return {
        text: `${plural(count, 'agent')} ${count === 1 ? "isn't" : "aren't"} running the desired configuration`,
        details: "Each agent's page has the cause, such as a local file or a database restore.",
        runbook: 'drift',
      };
    default:
      return {
        text: `${plural(count, 'agent')}: ${cause || `${stateStatus(state).word.toLowerCase()} (no error reported)`}`,
        details: advice ? `${stateStatus(state).word}. ${advice.text}` : stateStatus(state).word,
        ...(advice && advice.origin !== 'git' && { runbook: 'collector' }),
      };
  }
}

function troubleItem(trouble: Trouble): Item {
  const { state, cause, count, agents } = trouble;
  return {
    id: `${state} ${cause}`,
    tone: stateStatus(state).tone,
    ...textsOf(trouble),
    // Of agents without a fleet the cause is that of the first one.
    to: agentsLink({
      ...(trouble.droppingData ? { healthState: 'dropping_data' } : { state }),
      ...(cause && state !== 'no_fleet' && { cause }),
    }),
    link: `Show ${count}`,
    agents,
    count,
  };
}

function outageItem({
  destination,
  fleets,
  agents,
  agentsQueued,
  message,
  cause,
}: DestinationOutage): Item {
  const where = fleets.length > 5 ? plural(fleets.length, 'fleet') : listText(fleets);
  return {
    id: `outage ${destination}`,
    tone: agentsQueued < agents ? 'failed' : 'attention',
    text: `Destination ${destination} is down for ${where}`,
    details: sentence(message) + (cause ? ` (${cause})` : ''),
    runbook: 'dropping-data',
    to: agentsLink({ healthState: 'dropping_data' }),
    link: 'Show agents',
  };
}

/** Agents that cannot deliver get no items of their own if outages account for all of them. */
function troubleItems({ troubles, flow }: Pick<Stats, 'troubles' | 'flow'>): Item[] {
  const outages = flow?.outages ?? [];
  const stalled = troubles.reduce((sum, each) => sum + (each.droppingData ? each.count : 0), 0);
  const explained =
    stalled <= outages.reduce((sum, { agents }) => sum + agents, 0) &&
    flow?.fleets.every(
      ({ fleet, agentsDropping }) =>
        agentsDropping === 0 || outages.some(({ fleets }) => fleets.includes(fleet)),
    );
  // The total can lag behind an outage's own count. An agent can be in several outages.
  const allQueued = [flow, ...outages].some((each) => stalled <= (each?.agentsQueued ?? 0));
  // An outage in which nothing is lost never stands for an agent that loses data.
  const covered =
    explained && (allQueued || outages.some((each) => each.agentsQueued < each.agents));
  return troubles
    .filter(({ droppingData, problemKey }) => !problemKey && !(droppingData && covered))
    .map((trouble) => ({
      ...troubleItem(trouble),
      ...(trouble.droppingData &&
        (allQueued || flow?.agentsQueued) && {
          tone: allQueued ? 'attention' : 'failed',
          text: `${plural(trouble.count, 'agent is', 'agents are')} ${allQueued ? '' : 'dropping or '}queueing data`,
        }),
    }));
}

const URGENCY: Tone[] = ['failed', 'attention'];

/** Failures, then what needs a decision, then the rest; otherwise the order stays. */
export function worstFirst(items: readonly Item[]): Item[] {
  const rank = ({ tone }: Item) =>
    URGENCY.includes(tone) ? URGENCY.indexOf(tone) : URGENCY.length;
  return items.toSorted((a, b) => rank(a) - rank(b));
}

/** What an operator has to look at. */
export function itemsOf(
  stats: Pick<
    Stats,
    | 'facets'
    | 'troubles'
    | 'activeRollouts'
    | 'regressions'
    | 'gitopsStatus'
    | 'flow'
    | 'revisionStatuses'
  >,
  afterRestore = false,
): Item[] {
  const offline = countOf(stats.facets, 'state', 'offline');
  return [
    ...(stats.flow?.outages ?? []).map(outageItem),
    ...changeItems(stats),
    ...troubleItems(stats),
    ...(offline > 0
      ? [
          {
            id: 'offline',
            tone: 'offline' as const,
            text: `${plural(offline, 'agent')} ${offline === 1 ? 'is' : 'are'} offline`,
            details: afterRestore
              ? 'After a restore, the server refuses hosts until an administrator has reviewed it and admitted them.'
              : 'Agents catch up when they reconnect, unless their token or certificate has expired.',
            runbook: afterRestore ? ('restore' as const) : ('site' as const),
            to: agentsLink({ state: 'offline' }),
            link: `Show ${offline}`,
          },
        ]
      : []),
  ];
}
