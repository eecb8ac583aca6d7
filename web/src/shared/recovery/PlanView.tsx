import type { ReactNode } from 'react';
import type { ActionPlan } from '../api/types';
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
  more?: ReactNode;
};

/** What an action changes: its masking, each fleet's commits, warnings and delays, then each diff once. */
export function PlanView({
  fleets,
  decision,
}: {
  fleets: readonly FleetPlan[];
  /** What the operator has to see right after the masking, because the rest can be several screens long. */
  decision?: ReactNode;
}) {
  const plans = fleets.flatMap(({ plan }) => (plan && !plan.refusal ? [plan] : []));
  const changes = groupChanges(
    plans.flatMap(({ fleet, changes }) => changes.map((change) => ({ ...change, fleet }))),
  );
  const omitted =
    plans.reduce((sum, { changed }) => sum + changed, 0) -
    changes.reduce((sum, { agents }) => sum + agents, 0);
  return (
    <>
      <MaskingChanges changes={plans.flatMap(({ masking = [] }) => masking)} />
      {decision}
      {fleets.map(({ fleet, plan, summary = plan?.refusal ?? plan?.summary, more }) => (
        <section key={fleet} className={styles.outcome} aria-label={`Plan for ${fleet}`}>
          {fleets.length > 1 && <h3>{fleet}</h3>}
          {summary && <p>{sentence(summary)}</p>}
          {plan && !plan.refusal && <Consequences plan={plan} />}
          {more}
        </section>
      ))}
      {changes.length > 0 && (
        <div className={styles.outcome}>
          {changes.map((change, index) => (
            <ConfigChange
              key={`${change.fromRef} ${change.toRef}`}
              change={change}
              open={index === 0}
              where={listText(change.fleets)}
            />
          ))}
          {omitted > 0 && <p className={styles.note}>{plural(omitted, 'more agent')} not shown</p>}
        </div>
      )}
    </>
  );
}

function Consequences({ plan }: { plan: ActionPlan }) {
  const { loses, gains, warnings, delays, masking } = plan;
  return (
    <>
      {Object.entries({ Loses: loses, Gains: gains }).map(
        ([verb, commits]) =>
          commits.length > 0 && (
            <div key={verb}>
              <strong>
                {verb} {plural(commits.length, 'commit')}
              </strong>
              <Commits commits={commits} />
            </div>
          ),
      )}
      <Warnings texts={withoutMasking(warnings, masking)} />
      {delays.map((delay) => (
        <p key={delay}>
          <strong>Can wait for:</strong> {delay}
        </p>
      ))}
    </>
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
  const undone = plan.gains.filter((commit) => commit.undone).map(({ sha }) => sha.slice(0, 7));
  return joinConsents(
    undone.length > 0 && `Bring back ${listText(undone)}, which the fleet had undone`,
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

/** One checkbox names all that the operator agrees to. */
export function joinConsents(...texts: (string | false | undefined)[]): string | undefined {
  return texts.filter(Boolean).join('. ') || undefined;
}
