import { useRefusal } from '../../shared/api/permissions';
import type { Rollout } from '../../shared/api/types';
import { CommitName } from '../../shared/history/Commits';
import history from '../../shared/history/History.module.css';
import { Holds } from '../../shared/history/Holds';
import { splitDeclaration } from '../../shared/lib/declaration';
import { sentence } from '../../shared/lib/sentence';
import { RunbookLink } from '../../shared/ui/RunbookLink';
import { Status } from '../../shared/ui/Status';
import { Time } from '../../shared/ui/Time';
import { Actions } from './Actions';
import { chartOf, FindingExtent } from './FindingsPanel';
import { HeadlinePanel } from './HeadlinePanel';
import { PERMISSION } from './rolloutActions';
import {
  droppedText,
  findingText,
  leadingFinding,
  openFindings,
  rolledBackText,
  stillChangedText,
  verdictHeadline,
} from './verdict';

const STOPPED = ['paused', 'failed', 'aborted', 'rolling_back', 'rolled_back'];

/** The top of the page: what broke, where and since when, or else the state; then what to do. */
export function VerdictPanel({ rollout }: { rollout: Rollout }) {
  const {
    status,
    stillChanged,
    rolledBackAfterFailure,
    droppedByRestarts,
    fleetName: fleet,
  } = rollout;
  const finding = leadingFinding(rollout);
  const isRegression = finding?.severity === 'regression';
  // The policy has let the rollout go on, but an approver has to know.
  const tolerated =
    status === 'waiting_approval' &&
    openFindings(rollout).find(({ severity }) => severity === 'fail');
  const allowed = rollout.actions.some((each) => each.action === 'approve' && each.allowed);
  const mayApprove = useRefusal(PERMISSION, { allowed, fleet }) === undefined;
  return (
    <HeadlinePanel
      headline={{
        ...verdictHeadline(rollout),
        ...(mayApprove && { detail: 'Awaiting your approval' }),
      }}
      facts={
        <>
          {finding && <FindingExtent rollout={rollout} finding={finding} />}
          {tolerated && (
            <p>
              <Status status={{ tone: 'failed', word: 'Failed so far:' }} />{' '}
              {findingText(tolerated)}
            </p>
          )}
          <Holds holds={rollout.holds?.filter(({ rolloutId }) => rolloutId !== rollout.id)} />
          {isRegression && <PrecedingChange rollout={rollout} />}
          {rolledBackAfterFailure && (
            <p>{rolledBackText(rolledBackAfterFailure, rollout.hostPackage)}</p>
          )}
          {stillChanged && <p>{stillChangedText(stillChanged, rollout)}</p>}
          {rollout.hostPackage === 'secrets' && STOPPED.includes(status) && (
            <p>Hosts installed during this rollout keep its value, also after a rollback.</p>
          )}
          {droppedByRestarts && <p>{droppedText(droppedByRestarts)}</p>}
          {rollout.dataFlowNotChecked && <p>Not checked: {rollout.dataFlowNotChecked}</p>}
          {rollout.analysis?.notChecked?.map((what) => (
            <p key={what}>Not checked: {what}</p>
          ))}
          {finding && <Declaration text={finding.text} />}
        </>
      }
      chart={finding && chartOf(rollout, finding)}
    >
      <Actions rollout={rollout} finding={finding} />
      {(status === 'paused' || status === 'failed') && <RunbookLink name="release" />}
    </HeadlinePanel>
  );
}

function Declaration({ text }: { text: string }) {
  const { declaration } = splitDeclaration(text);
  return (
    declaration && (
      <details className={history.more}>
        <summary>How to mark this as intended in Git</summary>
        <p>
          Commit a Change object that declares the effect under <code>expect</code>.{' '}
          {sentence(declaration)}.
        </p>
      </details>
    )
  );
}

function PrecedingChange({ rollout: { causedBy, finishedAt, next } }: { rollout: Rollout }) {
  return (
    <p>
      Regression after{' '}
      {causedBy && !next?.problem ? (
        <>
          <CommitName commit={causedBy} />, whose rollout
        </>
      ) : (
        'this rollout, which'
      )}{' '}
      completed <Time at={finishedAt} />
    </p>
  );
}
