import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { RolloutSummary } from '../api/types';
import { classNames } from '../lib/classNames';
import { shortRevision } from '../lib/gitops';
import { HOST_PACKAGE_TITLES, packageVersion } from '../lib/hostPackages';
import { listText, plural } from '../lib/numbers';
import { headlineOf, listedStatus, rolloutTitle, targetSegments } from '../lib/rollouts';
import { sentence } from '../lib/sentence';
import { Countdown } from './Countdown';
import styles from './RolloutList.module.css';
import { SplitBar } from './SplitBar';
import { Status } from './Status';
import { Time } from './Time';

/** Rollouts below each other; `actions` is what can be done with each of them here. */
export function RolloutList({
  rollouts,
  actions,
  explained,
  titled = true,
  ofOneFleet = false,
}: {
  /** On a fleet's page, where the change names each rollout. */
  ofOneFleet?: boolean;
  /** The ID of a rollout whose state the page already explains. */
  explained?: string | undefined;
  /** False below the title of the commit that all of them belong to. */
  titled?: boolean;
  rollouts: readonly RolloutSummary[];
  actions?: (rollout: RolloutSummary) => ReactNode;
}) {
  return (
    <ul className={styles.list}>
      {rollouts.map((rollout) => (
        <li
          key={rollout.id}
          className={classNames(styles.line, actions !== undefined && styles.withActions)}
        >
          <RolloutLine
            rollout={rollout}
            titled={titled}
            ofOneFleet={ofOneFleet}
            explained={rollout.id === explained}
          />
          {actions && <div className={styles.actions}>{actions(rollout)}</div>}
        </li>
      ))}
    </ul>
  );
}

/** For whom, where it stands, and how far it is. */
function RolloutLine({
  rollout,
  titled,
  ofOneFleet,
  explained,
}: {
  rollout: RolloutSummary;
  titled: boolean;
  ofOneFleet: boolean;
  explained: boolean;
}) {
  const headline = headlineOf(rollout);
  const status = listedStatus(rollout);
  const { causedBy, kind, fromRef, commits = [] } = rollout;
  const versionWord = rollout.toDistribution ? 'Move' : 'Version';
  return (
    <>
      <div className={styles.name}>
        <Link to={`/rollouts/${rollout.id}`} data-row>
          {ofOneFleet ? rolloutTitle(rollout) : rollout.fleetName}
        </Link>
        {kind === 'version' ? (
          <p>
            {rollout.hostPackage ? HOST_PACKAGE_TITLES[rollout.hostPackage] : versionWord}{' '}
            {fromRef && `${packageVersion(fromRef)} → `}
            {rollout.toDistribution && `${rollout.toDistribution}/`}
            {packageVersion(rollout.toRef)}
          </p>
        ) : (
          titled && !ofOneFleet && <p>{rolloutTitle(rollout)}</p>
        )}
        {titled && kind === 'config' && causedBy?.subject && (
          <span>
            {shortRevision(causedBy.sha)}
            {commits.length > 1 && ` and ${plural(commits.length - 1, 'earlier commit')}`} by{' '}
            {listText([...new Set([causedBy, ...commits].map(({ author }) => author))])}
          </span>
        )}
      </div>
      <div className={styles.state}>
        <span className={styles.wave}>
          <Status status={status} variant="quiet" />
          {rollout.waveCount > 1 && rollout.status !== 'completed' && (
            <span>
              wave {rollout.currentWave + 1} of {rollout.waveCount}
            </span>
          )}
        </span>
        <SplitBar
          label={`Agents in ${rollout.fleetName}`}
          segments={targetSegments(rollout.counts).map((segment) =>
            segment.tone === 'ok' && rollout.regression
              ? { ...segment, tone: 'failed', word: 'Changed before the regression' }
              : segment,
          )}
          legend={false}
        />
      </div>
      <div className={styles.text}>
        {!explained && (
          <p>
            {sentence(headline.text.replace(`${status.word}: `, ''))}
            {headline.error && `. Most common error: ${headline.error}`}
          </p>
        )}
        <span>
          {headline.until ? <Countdown until={headline.until} /> : <Time at={headline.since} />}
        </span>
      </div>
    </>
  );
}
