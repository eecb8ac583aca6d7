import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { catalogueQuery } from '../../shared/api/queries/catalogue';
import type { CatalogueEntry } from '../../shared/api/types';
import { BlueprintTabs } from '../../shared/ui/BlueprintTabs';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { Status } from '../../shared/ui/Status';
import styles from './Catalogue.module.css';
import { TESTED } from './tested';

const CATEGORIES = [
  ['source', 'Sources'],
  ['processing', 'Processing'],
  ['destination', 'Destinations'],
] as const;

export default function CataloguePage() {
  const catalogue = useQuery(catalogueQuery);
  return (
    <>
      <PageHeader title="Catalogue" note="Sources, steps and destinations for a blueprint in Git" />
      <BlueprintTabs current="catalogue" />
      <QueryState query={catalogue} what="the catalogue" skeleton={<Skeleton lines={8} />}>
        {({ items }) => (
          <div className={styles.column}>
            {CATEGORIES.map(([category, title]) => (
              <Panel key={category} title={title}>
                <ul className={styles.cards}>
                  {items
                    .filter((entry) => entry.category === category)
                    .map((entry) => (
                      <Card key={entry.name} entry={entry} />
                    ))}
                </ul>
              </Panel>
            ))}
          </div>
        )}
      </QueryState>
    </>
  );
}

function Card({ entry }: { entry: CatalogueEntry }) {
  return (
    <li className={styles.card}>
      <Link to={`/catalogue/${entry.name}`} data-row>
        {entry.title}
      </Link>
      <p>{entry.summary}</p>
      <div className={styles.marks}>
        <Status status={TESTED[entry.tested]} />
        <span>{entry.signals.join(', ')}</span>
      </div>
    </li>
  );
}
