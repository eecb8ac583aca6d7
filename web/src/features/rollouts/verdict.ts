import type { AnalysisFinding, Rollout } from '../../shared/api/types';
import { splitDeclaration } from '../../shared/lib/declaration';
import { hostsText, plural } from '../../shared/lib/numbers';
import { type Headline, headlineOf, isStoppedByFailures } from '../../shared/lib/rollouts';
import { sentence } from '../../shared/lib/sentence';

/** The most severe first. */
export function openFindings({ analysis }: Pick<Rollout, 'analysis'>): AnalysisFinding[] {
  return (analysis?.findings ?? []).filter((finding) => !finding.acceptedAt);
}

/**
 * The finding that the page leads with: the reason why the rollout has stopped, or its regression.
 * A failure that the policy tolerates does not lead.
 */
export function leadingFinding(rollout: Rollout): AnalysisFinding | undefined {
  const leads: Record<AnalysisFinding['severity'], boolean> = {
    fail: isStoppedByFailures(rollout),
    pause: rollout.status === 'paused',
    regression: rollout.status === 'completed',
  };
  return openFindings(rollout).find(({ severity }) => leads[severity]);
}

/** The name of a component keeps its case. */
export function findingText({ component, text }: AnalysisFinding): string {
  return component && text.startsWith(component) ? text : sentence(text);
}

export function droppedText(dropped: NonNullable<Rollout['droppedByRestarts']>): string {
  return `Restarts dropped ${dropped.text}, on ${hostsText(dropped)}.`;
}

/** Which agents still have the change. Of a rollout that has not stopped, only the failed ones. */
export function stillChangedText(
  changed: NonNullable<Rollout['stillChanged']>,
  { status, purpose, counts }: Rollout,
): string {
  const { agents, failedAgents, hosts } = changed;
  // In a revert, "the change" would be read as the one that it undoes.
  const isRevert = purpose === 'revert';
  const what = isRevert ? 'the earlier revision' : 'the change';
  // Agents can have the same change from an earlier rollout.
  if (counts.pending === counts.total) return 'This rollout has changed no agent yet.';
  if (agents === 0) return `No agent has ${what} ${isRevert ? 'from this undo' : 'now'}.`;
  const failed = failedAgents > 0 && failedAgents < agents ? ` (${failedAgents} failed)` : '';
  const names = hostsText({ agents, hosts: hosts.slice(0, 3) });
  const noun = ['paused', 'failed', 'aborted'].includes(status) ? 'agent' : 'failed agent';
  const verb = `${isRevert ? '' : 'still '}${agents === 1 ? 'has' : 'have'}`;
  return `${plural(agents, noun)} ${verb} ${what}${failed}: ${names}`;
}

/** The failed agents that the policy has rolled back. */
export function rolledBackText(
  back: NonNullable<Rollout['rolledBackAfterFailure']>,
  what = 'configuration',
): string {
  const names = hostsText({ agents: back.agents, hosts: back.hosts.slice(0, 3) });
  return `Returned to the previous ${what}: ${names}`;
}

/** The page's headline: the leading finding, or else the state with the verdict of the checks. */
export function verdictHeadline(rollout: Rollout): Headline {
  const state = headlineOf(rollout);
  const { analysis, failures, status } = rollout;
  const explained = openFindings(rollout)
    .filter(({ severity, hosts }) => severity === 'fail' && hosts.length > 0)
    .reduce((sum, { agents }) => sum + agents, 0);
  // The error repeats a finding, unless more agents have failed than the findings account for.
  const error = (failures?.agents ?? 0) > explained || explained === 0 ? state.error : undefined;
  const finding = leadingFinding(rollout);
  if (finding) {
    return {
      tone: finding.severity === 'pause' ? 'attention' : 'failed',
      text: splitDeclaration(findingText(finding)).text,
      error,
    };
  }
  if (status === 'completed' && analysis?.result === 'inconclusive' && !analysis.onlyIdle) {
    return { ...state, error, tone: 'unknown', detail: sentence(analysis.text) };
  }
  const hasVerdict =
    rollout.counts.pending < rollout.counts.total &&
    (analysis?.result === 'passed' || analysis?.result === 'inconclusive');
  return { ...state, error, ...(hasVerdict && { verdict: sentence(analysis.text) }) };
}
