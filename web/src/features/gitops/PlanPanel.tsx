import { useMutation } from '@tanstack/react-query';
import { type FormEvent, useId, useState } from 'react';
import { Link } from 'react-router';
import { post } from '../../shared/api/client';
import { usePlanRefusal } from '../../shared/api/permissions';
import { asApiError } from '../../shared/api/problem';
import type { GitopsPlan, GitopsPlanFleet, GitopsStatus } from '../../shared/api/types';
import { shortRevision } from '../../shared/lib/gitops';
import { listText, plural } from '../../shared/lib/numbers';
import { duration } from '../../shared/lib/policy';
import { waveLabel } from '../../shared/lib/rollouts';
import { sentence } from '../../shared/lib/sentence';
import { Button } from '../../shared/ui/Button';
import { ConfigChange } from '../../shared/ui/ConfigChange';
import { ErrorNotice } from '../../shared/ui/ErrorNotice';
import { IssueList } from '../../shared/ui/IssueList';
import { NewReferences } from '../../shared/ui/NewReferences';
import { Panel } from '../../shared/ui/Panel';
import { AbsoluteTime } from '../../shared/ui/Time';
import { MissingDeclarations } from './MissingDeclarations';
import { PipelineChanges } from './PipelineChanges';
import styles from './PlanPanel.module.css';

/** Says what a branch would do to the agents, before anybody merges it. */
export function PlanPanel({ status }: { status: GitopsStatus }) {
  const refused = usePlanRefusal();
  const id = useId();
  const [branch, setBranch] = useState('');
  const plan = useMutation({
    mutationFn: (name: string) => post('/gitops/actions/plan', { branch: name }),
  });
  if (!status.branch) {
    return (
      <Panel title="Preview a change">
        <p className={styles.note}>
          <code>myrctl plan DIR</code> shows how the files in a directory would affect your agents,
          without changing anything.
        </p>
      </Panel>
    );
  }
  const submit = (event: FormEvent) => {
    event.preventDefault();
    plan.mutate(branch.trim());
  };
  return (
    <Panel title="Preview a branch" note="a dry run before you merge">
      <form className={styles.form} onSubmit={submit}>
        <label htmlFor={id}>Branch</label>
        <input
          id={id}
          required
          maxLength={250}
          value={branch}
          placeholder="feature/new-exporter"
          onChange={(event) => setBranch(event.target.value)}
        />
        <Button type="submit" refused={refused} pending={plan.isPending}>
          Preview
        </Button>
      </form>
      {plan.isError && <ErrorNotice error={asApiError(plan.error)} />}
      {plan.isSuccess && <Plan plan={plan.data} />}
    </Panel>
  );
}

function Plan({ plan }: { plan: GitopsPlan }) {
  const short = plan.revision.slice(0, 7);
  const warnings = plan.issues.filter((issue) => issue.severity === 'warning');
  return (
    <div className={styles.plan}>
      <p role="status">
        <strong>
          {plan.valid
            ? `Revision ${short} changes ${plan.changed} of ${plural(plan.agents, 'agent')}.`
            : `Revision ${short} is invalid and would be rejected.`}
        </strong>
      </p>
      <ul className={styles.warnings}>
        {plan.moves?.map(({ text }) => (
          <li key={text}>
            <strong>{text}</strong>
          </li>
        ))}
        {plan.moveApprovals?.map(({ fleet, text }) => (
          <li key={`approval ${fleet}`}>
            {sentence(text)}: it would wait until an operator of {fleet} approves it.
          </li>
        ))}
        {plan.losses.map((loss) => (
          <li key={`${loss.kind} ${loss.fleet} ${loss.reason}`}>
            <strong>
              {plural(loss.agents, 'agent')}
              {loss.fleet ? ` in ${loss.fleet}` : ''}
            </strong>{' '}
            would keep their current configuration: {loss.reason} ({loss.examples.join(', ')})
          </li>
        ))}
        {plan.fleets
          .filter((fleet) => fleet.atOnce > 0)
          .map((fleet) => (
            <li key={fleet.name}>
              <strong>
                {plural(fleet.atOnce, 'agent')} in {fleet.name}
              </strong>{' '}
              would change without a rollout. With <code>joining: waves</code> in the fleet's
              RolloutPolicy, agents that enter it go through its waves.
            </li>
          ))}
        {plan.pins?.map(({ fleet, ends, remaining, waitingAgents, appliesAgain, undoneCommit }) => (
          <li key={`pin ${fleet}`}>
            {appliesAgain ? (
              <>
                <strong>{fleet} would be pinned again</strong>, so that its hosts do not get what an
                operator undid{undoneCommit && ` (commit ${shortRevision(undoneCommit)})`}
              </>
            ) : (
              <>
                <strong>{fleet} is pinned</strong> and would{' '}
                {ends ? 'follow Git again' : 'stay pinned'}
              </>
            )}
            {remaining.length > 0 && `: the revision still has the undone ${remaining.join(', ')}`}.
            {appliesAgain &&
              ' The fleet then gets no new configuration until you revert or correct that in Git, or unpin the fleet.'}
            {waitingAgents !== undefined &&
              ` Its agents from other fleets (${String(waitingAgents)}) would change only when the pin ends.`}
          </li>
        ))}
        {plan.confirmation && <li>{sentence(plan.confirmation)}.</li>}
        {plan.removed.length > 0 && <li>Deleted: {plan.removed.join(', ')}</li>}
        {plan.issues
          .filter((issue) => issue.severity === 'error')
          .map((issue) => (
            <li key={`${issue.file} ${issue.line} ${issue.message}`}>
              <code>
                {issue.file}:{issue.line}
              </code>{' '}
              {issue.message}
            </li>
          ))}
      </ul>
      {warnings.length > 0 && <IssueList issues={warnings} revision={plan.revision} />}
      <MissingDeclarations plan={plan} />
      {plan.fleets.map((fleet) => (
        <FleetPlan
          key={fleet.name}
          fleet={fleet}
          stage={plan.stages?.find((each) => each.fleet === fleet.name)}
        />
      ))}
    </div>
  );
}

function RestartCosts({ restart }: { restart: NonNullable<GitopsPlanFleet['restart']> }) {
  return (
    <>
      {restart.costs.map(({ message, agents }) => (
        <p key={message}>
          <strong>Restart of {plural(agents, 'agent')}:</strong> {message}.
        </p>
      ))}
      {restart.omittedCosts !== undefined && (
        <p className={styles.note}>And {plural(restart.omittedCosts, 'more restart cost')}.</p>
      )}
      {restart.checked < restart.agents && (
        <p className={styles.note}>
          Restart costs were checked for {restart.checked} of {plural(restart.agents, 'agent')}.
        </p>
      )}
    </>
  );
}

type PlanStage = NonNullable<GitopsPlan['stages']>[number];

function Stage({ stage, after, soak, behind, behindCommit, held, withoutAgents }: PlanStage) {
  return (
    <p>
      <strong>Stage {stage}</strong>
      {after.length > 0 && `, after a soak of ${duration(soak)} in ${listText(after)}`}
      {behind && `, behind the waiting commit ${(behindCommit ?? behind).slice(0, 7)}`}
      {held && `; held: ${held}`}.
      {soak &&
        after.length === 0 &&
        ' The change gets no soak: unless it is a revert or has already soaked under the same path, only its own waves test it, even if you copied the value from an earlier stage.'}
      {withoutAgents &&
        ` The soak cannot start: there are no agents in ${listText(withoutAgents)}.`}
    </p>
  );
}

function FleetPlan({ fleet, stage }: { fleet: GitopsPlanFleet; stage: PlanStage | undefined }) {
  const { rollout, version, restart } = fleet;
  const others = fleet.distinctChanges - fleet.changes.length;
  return (
    <section className={styles.fleet}>
      <h3>
        <Link to={`/fleets/${fleet.name}`}>{fleet.name}</Link>: {fleet.changed} of{' '}
        {plural(fleet.agents, 'agent')}
      </h3>
      {stage && <Stage {...stage} />}
      {rollout && (
        <>
          <ol className={styles.waves}>
            {rollout.waves.map((wave, index) => (
              <li key={wave.name}>
                Wave {waveLabel({ ...wave, index })}: {wave.agents}
                {wave.offline > 0 && ` (${wave.offline} offline)`}
                {wave.requireApproval && ', requires approval'}
              </li>
            ))}
          </ol>
          {rollout.estimate?.earliestEnd && (
            <p className={styles.note}>
              Would finish at <AbsoluteTime at={rollout.estimate.earliestEnd} />
              {rollout.estimate.latestEnd ? (
                <>
                  {' '}
                  at the earliest, at <AbsoluteTime at={rollout.estimate.latestEnd} /> at the latest
                </>
              ) : (
                ' at the earliest'
              )}
              : {rollout.estimate.because}.
            </p>
          )}
          {rollout.replaces && (
            <p>
              It would supersede{' '}
              <Link to={`/rollouts/${rollout.replaces}`}>the current rollout</Link>.
            </p>
          )}
          {rollout.follows && (
            <p>
              It would start after{' '}
              <Link to={`/rollouts/${rollout.follows}`}>the current rollout</Link>.
            </p>
          )}
        </>
      )}
      {version && (
        <p>
          Version {version.to} for {plural(version.agents, 'agent')}, via {version.executor}
        </p>
      )}
      {fleet.pipelines && <PipelineChanges {...fleet.pipelines} />}
      {restart && <RestartCosts restart={restart} />}
      <NewReferences fleet={fleet.name} references={fleet.newReferences} />
      {fleet.changes.map((change) => (
        <ConfigChange
          key={`${change.fromRef} ${change.toRef}`}
          change={change}
          open={fleet.changes.length === 1}
        />
      ))}
      {others > 0 && (
        <p className={styles.note}>and {plural(others, 'more change')} affecting fewer agents</p>
      )}
    </section>
  );
}
