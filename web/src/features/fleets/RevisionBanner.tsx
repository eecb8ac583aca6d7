import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { fleetHistoryQuery } from '../../shared/api/queries/fleets';
import type { FleetDetail } from '../../shared/api/types';
import { Revision } from '../../shared/history/Commits';
import history from '../../shared/history/History.module.css';
import { Holds } from '../../shared/history/Holds';
import { ReasonDetails } from '../../shared/history/ReasonDetails';
import { StatusWarnings } from '../../shared/history/StatusWarnings';
import { findingOf, hasSuspect, revisionWord, statusText } from '../../shared/lib/history';
import { sentence } from '../../shared/lib/sentence';
import { NextStepView, ProblemCause } from '../../shared/recovery/NextStepView';
import { PinNote } from '../../shared/recovery/PinNote';
import { Countdown } from '../../shared/ui/Countdown';
import { MissingMasking } from '../../shared/ui/MaskingChanges';
import styles from '../../shared/ui/Revert.module.css';

/** What the fleet runs, why it has stopped and at which commit, and the page's only next step. */
export function RevisionBanner({ detail }: { detail: FleetDetail }) {
  const { revisionStatus: status, pin } = detail.status;
  const entries = useQuery(fleetHistoryQuery(detail.fleet.name)).data?.items;
  if (!status) return pin && <PinNote pin={pin} />;
  const { running, reason } = status;
  // The reason names the latest revision, which need not be the reverted or suspected commit.
  const latest = entries?.find(({ title }) => title.revision === reason?.revision);
  const suspectsAnother = reason?.next?.answers.some(
    ({ kind, commit }) => kind === 'undo' && commit?.sha !== latest?.commits[0]?.sha,
  );
  const problem = reason?.next?.problem;
  const cause = pin || problem || suspectsAnother ? undefined : latest?.title;
  const finding = problem ? undefined : findingOf(reason);
  const named = cause ?? running;
  const headline =
    named?.subject && named.label === running?.label
      ? sentence(status.text.replace(`runs ${named.label}; `, ''))
      : statusText(status);
  const step = <NextStepView next={reason?.next} title={problem?.title} />;
  const tone = problem?.severity ?? revisionWord(status).tone;
  const follows = ({ code }: { code: string }) =>
    code === 'export_stopped' && hasSuspect(detail.fleet.name, status);
  const { warnings = [] } = status;
  return (
    <section className={styles.banner} data-tone={tone} aria-label="Revision">
      <div className={styles.outcome}>
        <StatusWarnings status={{ warnings: warnings.filter((each) => !follows(each)) }} />
        {problem ? (
          <>
            <h2>{sentence(problem.title)}</h2>
            <ProblemCause problem={problem} />
            {/* Git no longer has the undone commit, so only the reason says why the pin stays. */}
            {pin &&
              reason &&
              problem.fleet === detail.fleet.name &&
              problem.commits.length === 0 && <p>{sentence(reason.text)}</p>}
          </>
        ) : (
          <p>
            <strong>{headline}</strong>
            {finding && `: ${finding}`}
          </p>
        )}
        <Holds holds={status.holds} />
        {pin && <PinNote pin={pin} />}
        {problem && step}
        <StatusWarnings status={{ warnings: warnings.filter(follows) }} />
        <MissingMasking fleet={detail.fleet.name} changes={status.missingMasking} />
        {problem && problem.fleet !== detail.fleet.name && (
          <p className={history.muted}>
            {detail.fleet.name}: {headline}
          </p>
        )}
        <div className={history.actions}>
          {reason?.rolloutId && <Link to={`/rollouts/${reason.rolloutId}`}>Open the rollout</Link>}
          {named?.subject && (
            <p>
              {cause ? 'Commit' : 'Running'}: <Revision title={named} />
            </p>
          )}
          {reason?.until && <Countdown until={reason.until} />}
        </div>
        {!problem && step}
        {reason && (
          <ReasonDetails
            reason={{ ...reason, details: reason.details.filter((each) => each !== finding) }}
          />
        )}
      </div>
    </section>
  );
}
