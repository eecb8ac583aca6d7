import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { Stats } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import { GitStrip } from '../../shared/ui/GitStrip';
import { Icon } from '../../shared/ui/Icon';
import { SupervisorSettings, SupervisorStart } from '../../shared/ui/SupervisorSetup';
import styles from './FirstSteps.module.css';

/** A server without agents: how the first one gets here, with the values of this server. */
export function FirstSteps({ stats }: { stats: Stats }) {
  const fleets = stats.fleets.filter((fleet) => fleet.fleet !== '').length;
  const gitRead = stats.gitops.appliedCommit !== undefined;
  return (
    <div className={styles.steps}>
      <GitStrip status={stats.gitopsStatus} />
      <p className={styles.lead}>
        No agents have connected yet. Follow these three steps and the first one will show up here.
      </p>
      <ol className={styles.list}>
        <Step
          number={1}
          title="Connect the Git repository"
          done={gitRead}
          result={gitRead ? `Synced, ${plural(fleets, 'fleet')}` : undefined}
        >
          <p>
            Git defines your fleets and what they run. Push a first fleet to the repository that
            this server follows, then check <Link to="/gitops">GitOps</Link> for the result. Agents
            that connect before then are listed without a fleet.
          </p>
        </Step>
        <Step number={2} title="Configure a collector's supervisor">
          <p>
            <Link to="/install">Add a host</Link> covers this step and the next with one command. To
            do it manually:
          </p>
          <SupervisorSettings />
        </Step>
        <Step number={3} title="Start it">
          <SupervisorStart />
          <p className={styles.waiting} role="status">
            <Icon name="progress" className={styles.pulse} />
            Waiting for the first agent
          </p>
        </Step>
      </ol>
    </div>
  );
}

function Step({
  number,
  title,
  done = false,
  result,
  children,
}: {
  number: number;
  title: string;
  done?: boolean;
  result?: string | undefined;
  children: ReactNode;
}) {
  return (
    <li className={styles.step} data-done={done || undefined}>
      <span className={styles.number}>
        {done ? <Icon name="check" size={14} /> : number}
        {done && <span className="visually-hidden">Done:</span>}
      </span>
      <div className={styles.content}>
        <h2>
          {title}
          {result && <span className={styles.result}>{result}</span>}
        </h2>
        {children}
      </div>
    </li>
  );
}
