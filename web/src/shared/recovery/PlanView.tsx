import type { ReactNode } from 'react';
import type { ActionPlan, RolloutChange } from '../api/types';
import { Commits } from '../history/Commits';
import { groupChanges } from '../lib/changes';
import { listText, plural } from '../lib/numbers';
import { sentence } from '../lib/sentence';
import { ConfigChange } from '../ui/ConfigChange';
import { MaskingChanges, withoutMasking } from '../ui/MaskingChanges';
import styles from '../ui/Revert.module.css';

export type FleetPlan = {
  fleet: string;
  /** Replaces the summary of `plan`, or says why there is none. */
  summary?: string | undefined;
  plan?: ActionPlan | undefined;
};

/** A longer diff starts closed, so that it does not bury the rest of a dialog. */
const MAX_OPEN_LINES = 24;

/** These warnings say what the list of commits shows. */
const REPEATS_COMMITS = /^this (also undoes|also takes back|brings back what was undone)/;

function isShort({ steps, diff = '' }: RolloutChange): boolean {
  return steps !== undefined || diff.split('\n').length <= MAX_OPEN_LINES;
}

/**
 * What an action changes in all its fleets, each fact once. The server's warnings include good news,
 * so only lost masking, failures and the consent have a colour.
 */
export function PlanView({
  fleets,
  outcome,
  children,
}: {
  fleets: readonly FleetPlan[];
  /** What the action does. It replaces the plans' summaries, which repeat their commits and delays. */
  outcome?: string | undefined;
  /** An alternative to the action. */
  children?: ReactNode;
}) {
  const plans = fleets.flatMap(({ plan }) => (plan && !plan.refusal ? [plan] : []));
  const changes = groupChanges(
    plans.flatMap(({ fleet, changes }) => changes.map((change) => ({ ...change, fleet }))),
  );
  const omitted =
    plans.reduce((sum, { changed }) => sum + changed, 0) -
    changes.reduce((sum, { agents }) => sum + agents, 0);
  const masking = plans.flatMap(({ masking = [] }) => masking);
  const summaries = fleets.flatMap(({ plan, summary }) =>
    outcome && plan && plans.includes(plan)
      ? []
      : (summary ?? plan?.refusal ?? plan?.summary ?? []),
  );
  const warnings = new Set(plans.flatMap(({ warnings }) => withoutMasking(warnings, masking)));
  const notes = [...warnings]
    .filter((text) => !REPEATS_COMMITS.test(text))
    .map((text) => text + onlyIn(plans, ({ warnings }) => warnings.includes(text)));
  const delays = new Set(plans.flatMap(({ delays }) => delays));
  return (
    <>
      <MaskingChanges changes={masking} />
      {outcome && plans.length > 0 && <p>{outcome}</p>}
      {children}
      {summaries.map((summary) => (
        <p key={summary} className={outcome && plans.length > 0 ? styles.note : undefined}>
          {sentence(summary)}
        </p>
      ))}
      {changes.length > 0 && (
        <div className={styles.outcome}>
          {changes.map((change, index) => (
            <ConfigChange
              key={`${change.fromRef} ${change.toRef}`}
              change={change}
              open={index === 0 && isShort(change)}
              where={listText(change.fleets)}
            />
          ))}
          {omitted > 0 && <p className={styles.note}>{plural(omitted, 'more agent')} not shown</p>}
        </div>
      )}
      {outcome && plans.length > 0 && plans.every(({ changed }) => changed === 0) && (
        <p>No agent's configuration has to change now.</p>
      )}
      <PlanCommits plans={plans} side="loses" />
      <PlanCommits plans={plans} side="gains" />
      {notes.length > 0 && (
        <div className={styles.outcome}>
          <strong>Before you confirm</strong>
          {notes.map((note) => (
            <p key={note}>{sentence(note)}</p>
          ))}
        </div>
      )}
      {delays.size > 0 && (
        <p className={styles.note}>The rollout may have to wait for: {[...delays].join('; ')}</p>
      )}
    </>
  );
}

/** Names the fleets of a fact, unless it holds in all. */
function onlyIn(plans: readonly ActionPlan[], holds: (plan: ActionPlan) => boolean): string {
  const fleets = plans.filter(holds).map(({ fleet }) => fleet);
  return fleets.length < plans.length ? ` (only in ${listText(fleets)})` : '';
}

function PlanCommits({ plans, side }: { plans: readonly ActionPlan[]; side: 'loses' | 'gains' }) {
  const commits = new Map(plans.flatMap((plan) => plan[side]).map((each) => [each.sha, each]));
  if (commits.size === 0) return null;
  const newest = [...commits.keys()].at(-1);
  return (
    <div className={styles.outcome}>
      <strong>
        {sentence(side)} {plural(commits.size, 'commit')}
      </strong>
      <Commits
        commits={[...commits.values()]}
        note={({ sha, undone }) => (
          <>
            {onlyIn(plans, (plan) => plan[side].some((each) => each.sha === sha))}
            {undone && (
              <strong>
                {' '}
                was undone, and comes back{sha !== newest && ' unless a later commit fixes it'}
              </strong>
            )}
          </>
        )}
      />
    </div>
  );
}

export function Warnings({ texts }: { texts: readonly string[] }) {
  return [...new Set(texts)].map((text) => (
    <p key={text} className={styles.warning}>
      {sentence(text)}
    </p>
  ));
}

/** The consent that a plan needs if it brings back an undone commit, or loses masking. */
export function planConsent(plan: ActionPlan | undefined): string | undefined {
  if (!plan) return undefined;
  const undone = plan.gains.filter((commit) => commit.undone).length;
  return joinConsents(
    undone > 0 && `Bring back ${plural(undone, 'undone commit')}`,
    unmaskedConsent([plan]),
  );
}

/** Undefined if the plans lose neither masking nor a required processor. */
export function unmaskedConsent(plans: readonly ActionPlan[]): string | undefined {
  const required = new Set(plans.flatMap(({ lostRequired }) => lostRequired));
  const losesOther = plans.some(({ lostMasks }) => lostMasks.some((id) => !required.has(id)));
  return joinConsents(
    losesOther && 'Send data with less or altered masking',
    required.size > 0 && `Send data without the required ${listText([...required])}`,
  );
}

/** The request's field for {@link unmaskedConsent}, whose checkbox the dialog requires. */
export function unmaskedField(plan: ActionPlan | undefined): { allowUnmasked?: true } {
  return plan && unmaskedConsent([plan]) ? { allowUnmasked: true } : {};
}

/** One checkbox names all that the operator agrees to. */
export function joinConsents(...texts: (string | false | undefined)[]): string | undefined {
  return texts.filter(Boolean).join('. ') || undefined;
}
