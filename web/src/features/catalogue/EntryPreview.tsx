import { useQuery } from '@tanstack/react-query';
import { cataloguePreviewQuery } from '../../shared/api/queries/catalogue';
import type {
  CatalogueEntry,
  CataloguePreview,
  CataloguePreviewRequest,
} from '../../shared/api/types';
import { listText } from '../../shared/lib/numbers';
import { sentence } from '../../shared/lib/sentence';
import { DiffLines } from '../../shared/ui/ConfigChange';
import { CopyButton } from '../../shared/ui/CopyButton';
import { EmptyState } from '../../shared/ui/EmptyState';
import { IssueList } from '../../shared/ui/IssueList';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { ScrollArea } from '../../shared/ui/ScrollArea';
import styles from './Catalogue.module.css';

/** What the entry needs and, once a fleet is chosen, the command and its effect. */
export function EntryPreview({
  entry,
  request,
}: {
  entry: CatalogueEntry;
  request: CataloguePreviewRequest;
}) {
  const chosen = request.fleet !== '';
  const preview = useQuery({ ...cataloguePreviewQuery(entry.name, request), enabled: chosen });
  const { helmValues } = preview.data ?? entry;
  return (
    <div className={styles.column}>
      <Panel title="Requirements">
        <ul className={styles.needs}>
          {(preview.data?.needs ?? entry.needs).map((need) => (
            <li key={need}>{need}</li>
          ))}
          {entry.documentation && (
            <li>
              See{' '}
              <a href={entry.documentation} target="_blank" rel="noreferrer">
                the vendor's documentation
              </a>
              .
            </li>
          )}
        </ul>
      </Panel>
      {entry.loses.length > 0 && (
        <Panel title="What is lost">
          <ul className={styles.needs}>
            {entry.loses.map((loss) => (
              <li key={loss}>{loss}</li>
            ))}
          </ul>
        </Panel>
      )}
      {helmValues && (
        <Panel title="Helm values" note="for the collector chart">
          <ScrollArea label="Helm values that the entry needs" className={styles.yaml}>
            <pre>{helmValues}</pre>
          </ScrollArea>
        </Panel>
      )}
      {chosen ? (
        <QueryState query={preview} what="the preview" skeleton={<Skeleton lines={8} />}>
          {(data) => <Result preview={data} />}
        </QueryState>
      ) : (
        <EmptyState icon="fleets" title="Choose a fleet to see the command and a preview">
          Or run <code>myrctl add {entry.name}</code> in your repository.
        </EmptyState>
      )}
    </div>
  );
}

function Result({ preview }: { preview: CataloguePreview }) {
  const { command, file, fleets, host, diff, issues, notes, yaml } = preview;
  return (
    <>
      <Panel title="Command" actions={<CopyButton text={command} label="Copy" word="Copy" />}>
        <code className={styles.command}>{command}</code>
        <p className={styles.hint}>
          Run it in your repository, then commit <code>{file}</code>. The change will reach{' '}
          {listText(fleets)}.
        </p>
      </Panel>
      <Panel title="Configuration change" note={`for ${host ?? 'a new host'}`}>
        <div className={styles.column}>
          {issues.length > 0 && <IssueList issues={issues} />}
          {notes.map((note) => (
            <p key={note}>{sentence(note)}</p>
          ))}
          {diff === undefined && <p>The configuration can't be rendered with this entry.</p>}
          {diff === '' && <p>The configuration stays the same.</p>}
          {diff && <DiffLines diff={diff} label="Lines that change" />}
        </div>
      </Panel>
      <Panel title="Added to the blueprint" note={preview.blueprint}>
        <ScrollArea label="YAML that the command adds" className={styles.yaml}>
          <pre>{yaml}</pre>
        </ScrollArea>
      </Panel>
    </>
  );
}
