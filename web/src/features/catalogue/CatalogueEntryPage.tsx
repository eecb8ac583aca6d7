import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Link, useParams, useSearchParams } from 'react-router';
import { catalogueQuery } from '../../shared/api/queries/catalogue';
import { fleetListQuery } from '../../shared/api/queries/fleets';
import type { CatalogueEntry } from '../../shared/api/types';
import { Breadcrumb } from '../../shared/ui/Breadcrumb';
import { EmptyState } from '../../shared/ui/EmptyState';
import { FormField } from '../../shared/ui/FormField';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { Status } from '../../shared/ui/Status';
import styles from './Catalogue.module.css';
import { EntryPreview } from './EntryPreview';
import { TESTED } from './tested';

const TYPING_PAUSE_MS = 400;

type Draft = { name: string; pipelines: string; values: Record<string, string> };

const EMPTY: Draft = { name: '', pipelines: '', values: {} };

export default function CatalogueEntryPage() {
  const { name = '' } = useParams();
  const catalogue = useQuery(catalogueQuery);
  const fleets = useQuery(fleetListQuery);
  const entry = catalogue.data?.items.find((each) => each.name === name);
  return (
    <>
      <Breadcrumb to="/catalogue" list="Catalogue" />
      <PageHeader
        title={entry?.title ?? name}
        marks={entry && <Status status={TESTED[entry.tested]} variant="pill" />}
        note={entry && `${entry.summary} ${TESTED[entry.tested].meaning}`}
      />
      <QueryState query={catalogue} what="the catalogue" skeleton={<Skeleton lines={8} />}>
        {() =>
          entry ? (
            <QueryState query={fleets} what="the fleets" skeleton={<Skeleton lines={8} />}>
              {({ items }) => (
                <Entry key={name} entry={entry} fleets={items.map((each) => each.fleet.name)} />
              )}
            </QueryState>
          ) : (
            <EmptyState
              icon="file"
              title="The catalogue has no such entry"
              action={<Link to="/catalogue">Open the catalogue</Link>}
            />
          )
        }
      </QueryState>
    </>
  );
}

function Entry({ entry, fleets }: { entry: CatalogueEntry; fleets: string[] }) {
  const [search, setSearch] = useSearchParams();
  const fleet = fleets.find((each) => each === search.get('fleet')) ?? '';
  const [draft, setDraft] = useState(EMPTY);
  const [settled, setSettled] = useState(EMPTY);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(draft), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [draft]);
  const parameters = entry.parameters.filter(({ name }) => !entry.step || name !== 'enabled');
  return (
    <div className={styles.grid}>
      <Panel title="Settings" note="nothing is saved">
        <div className={styles.column}>
          <FormField
            label="Fleet"
            hint="The entry goes into this fleet's blueprint."
            value={fleet}
            choices={['', ...fleets]}
            onChange={(chosen) => setSearch(chosen ? { fleet: chosen } : {}, { replace: true })}
          />
          {parameters.map(({ name, type, description, value, allowed }) => (
            <FormField
              key={name}
              label={name}
              hint={type === 'list' ? `${description} Separate them by commas.` : description}
              value={draft.values[name] ?? value}
              choices={type === 'bool' ? ['true', 'false'] : allowed}
              onChange={(text) => setDraft({ ...draft, values: { ...draft.values, [name]: text } })}
            />
          ))}
          <FormField
            label="Name (--name)"
            hint="Optional. Lets you add the entry a second time."
            value={draft.name}
            onChange={(name) => setDraft({ ...draft, name })}
          />
          {entry.signals.length > 0 && (
            <FormField
              label="Pipelines (--pipeline)"
              hint="Optional. Pipeline IDs, separated by commas."
              value={draft.pipelines}
              onChange={(pipelines) => setDraft({ ...draft, pipelines })}
            />
          )}
        </div>
      </Panel>
      <EntryPreview entry={entry} request={requestOf(entry, fleet, settled)} />
    </div>
  );
}

/** Leaves out the defaults, so that the command stays short. */
function requestOf(entry: CatalogueEntry, fleet: string, { name, pipelines, values }: Draft) {
  const parameters: Record<string, string> = {};
  for (const parameter of entry.parameters) {
    const value = values[parameter.name] ?? parameter.value;
    if (parameter.required || value !== parameter.value) parameters[parameter.name] = value;
  }
  return {
    fleet,
    parameters,
    pipelines: pipelines.split(/[\s,]+/).filter(Boolean),
    ...(name.trim() && { name: name.trim() }),
  };
}
