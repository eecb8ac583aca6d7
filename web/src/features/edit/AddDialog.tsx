import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Dialog } from '../../shared/ui/Dialog';
import { FormField } from '../../shared/ui/FormField';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import styles from './Edit.module.css';
import { EditForm, ParameterFields, useFirstInputFocus } from './EditForm';
import { Losses, Notes } from './Notice';
import { catalogueQuery, useChange } from './queries';
import type { Entry, Values } from './types';

const CATEGORIES = [
  { category: 'processing', heading: 'Processing' },
  { category: 'source', heading: 'Sources' },
  { category: 'destination', heading: 'Destinations' },
];

/** Without an entry, the dialog lists the catalogue. */
export type Addition = { entry?: string; values: Values };

export function AddDialog({
  pipeline,
  addition,
  onChange,
  onAdded,
}: {
  pipeline: string;
  addition: Addition | undefined;
  onChange: (addition: Addition | undefined) => void;
  onAdded: () => void;
}) {
  const catalogue = useQuery(catalogueQuery);
  const entry = catalogue.data?.find((each) => each.name === addition?.entry);
  const [signal = ''] = pipeline.split('/');
  const close = () => onChange(undefined);
  return (
    <Dialog title={entry?.title ?? 'Add a step'} open={addition !== undefined} wide onClose={close}>
      <QueryState query={catalogue} what="the catalogue" skeleton={<Skeleton lines={6} />}>
        {(entries) =>
          entry && addition ? (
            <EntryForm
              pipeline={pipeline}
              entry={entry}
              proposed={addition.values}
              onClose={close}
              onAdded={onAdded}
            />
          ) : (
            <EntryList
              entries={entries.filter((each) => each.signals.includes(signal))}
              onChoose={(name) => onChange({ entry: name, values: {} })}
            />
          )
        }
      </QueryState>
    </Dialog>
  );
}

function EntryList({ entries, onChoose }: { entries: Entry[]; onChoose: (name: string) => void }) {
  const [search, setSearch] = useState('');
  const list = useFirstInputFocus();
  const words = search.toLowerCase().split(/\s+/);
  const found = entries.filter(({ name, title, summary, keywords }) =>
    words.every((word) => `${name} ${title} ${summary} ${keywords}`.toLowerCase().includes(word)),
  );
  return (
    <div ref={list} className={styles.catalogue}>
      <FormField label="Search the catalogue" value={search} onChange={setSearch} />
      {found.length === 0 && <p>No entry matches. You can add any other component as YAML.</p>}
      {CATEGORIES.filter(({ category }) => found.some((entry) => entry.category === category)).map(
        ({ category, heading }) => (
          <div key={category} className={styles.entries}>
            <h3>{heading}</h3>
            {found
              .filter((entry) => entry.category === category)
              .map(({ name, title, summary }) => (
                <button key={name} type="button" onClick={() => onChoose(name)}>
                  <strong>{title}</strong> <span className={styles.hint}>{summary}</span>
                </button>
              ))}
          </div>
        ),
      )}
    </div>
  );
}

function EntryForm({
  pipeline,
  entry,
  proposed,
  onClose,
  onAdded,
}: {
  pipeline: string;
  entry: Entry;
  proposed: Values;
  onClose: () => void;
  onAdded: () => void;
}) {
  const [values, setValues] = useState(proposed);
  const run = useChange('operations', () => {
    onAdded();
    onClose();
  });
  const fields = useFirstInputFocus();
  return (
    <EditForm
      submit="Add"
      run={run}
      onClose={onClose}
      onSubmit={() => run.mutate({ type: 'add', entry: entry.name, values, pipeline })}
    >
      <div>
        <p>{entry.summary}</p>
        <Notes texts={entry.needs.map((need) => `Needs: ${need}`)} />
      </div>
      <Losses texts={entry.loses} />
      <div ref={fields} className={styles.stack}>
        <ParameterFields parameters={entry.fields} values={values} onChange={setValues} />
      </div>
    </EditForm>
  );
}
