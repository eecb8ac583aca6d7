import { useQuery } from '@tanstack/react-query';
import { systemInfoQuery } from '../api/queries/system';
import { supervisorConfig } from '../lib/supervisorConfig';
import { CopyButton } from './CopyButton';
import { QueryState, Skeleton } from './QueryState';
import { ScrollArea } from './ScrollArea';
import styles from './SupervisorSetup.module.css';

/** What a supervisor needs to reach this server. */
export function SupervisorSettings() {
  const info = useQuery(systemInfoQuery);
  return (
    <>
      <p>
        Install the OpAMP supervisor next to the collector and give it this file. It reads your
        enrollment token from <code>MYRIARCH_ENROLLMENT_TOKEN</code>;{' '}
        <code>myrctl token create NAME --enrollment</code> creates one.
      </p>
      <QueryState query={info} what="the server address" skeleton={<Skeleton height={320} />}>
        {(data) => <Snippet text={supervisorConfig(data.opampEndpoint)} label="supervisor.yaml" />}
      </QueryState>
    </>
  );
}

export function SupervisorStart() {
  return (
    <Snippet
      text="MYRIARCH_ENROLLMENT_TOKEN=YOUR_TOKEN opampsupervisor --config supervisor.yaml"
      label="Command"
    />
  );
}

function Snippet({ text, label }: { text: string; label: string }) {
  return (
    <div className={styles.snippet}>
      <ScrollArea label={label}>
        <pre>{text}</pre>
      </ScrollArea>
      <CopyButton text={text} label="Copy" word="Copy" />
    </div>
  );
}
