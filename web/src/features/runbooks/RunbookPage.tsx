import { NavLink, useParams } from 'react-router';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Panel } from '../../shared/ui/Panel';
import { RUNBOOKS } from '../../shared/ui/RunbookLink';
import styles from './RunbookPage.module.css';
import { runbooks } from './runbooks';

const TITLES = new Map<string, string>(Object.entries(RUNBOOKS));

/** Part of the UI, so that the steps match this version and need no internet. */
export default function RunbookPage() {
  const wanted = TITLES.get(useParams().name ?? '');
  return (
    <>
      <PageHeader title="Runbooks" />
      <div className={styles.page}>
        <nav aria-label="Runbooks" className={styles.all}>
          {[...TITLES].map(([name, title]) => (
            <NavLink key={name} to={`/runbooks/${name}`}>
              {title}
            </NavLink>
          ))}
        </nav>
        {runbooks
          .filter(({ title }) => wanted === undefined || title === wanted)
          .map(({ title, intro, steps }) => (
            <Panel key={title} title={title}>
              <p>{withCode(intro)}</p>
              <ol className={styles.steps}>
                {steps.map((step) => (
                  <li key={step[0]?.text}>
                    {step.map(({ isCode, text }) =>
                      isCode ? <pre key={text}>{text}</pre> : <p key={text}>{withCode(text)}</p>,
                    )}
                  </li>
                ))}
              </ol>
            </Panel>
          ))}
      </div>
    </>
  );
}

function withCode(text: string) {
  return [...text.matchAll(/`([^`]+)`|[^`]+/g)].map((part) =>
    part[1] ? <code key={part.index}>{part[1]}</code> : part[0],
  );
}
