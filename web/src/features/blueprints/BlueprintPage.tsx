import { useQuery } from '@tanstack/react-query';
import { Link, useParams } from 'react-router';
import { asApiError } from '../../shared/api/problem';
import { blueprintQuery } from '../../shared/api/queries/blueprints';
import { gitopsStatusQuery } from '../../shared/api/queries/gitops';
import type { BlueprintDetail } from '../../shared/api/types';
import { BlueprintPipelines } from '../../shared/flow/PagePipelines';
import { plural } from '../../shared/lib/numbers';
import { Breadcrumb } from '../../shared/ui/Breadcrumb';
import { CommitsPanel } from '../../shared/ui/CommitList';
import { EmptyState } from '../../shared/ui/EmptyState';
import { Fact, Facts } from '../../shared/ui/Facts';
import { FileLink } from '../../shared/ui/FileLink';
import { IssueList } from '../../shared/ui/IssueList';
import { NameLinks } from '../../shared/ui/NameLinks';
import { PageHeader } from '../../shared/ui/PageHeader';
import { Panel } from '../../shared/ui/Panel';
import { PlainConfig } from '../../shared/ui/PlainConfig';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import styles from './Blueprints.module.css';
import { ParametersPanel } from './ParametersPanel';
import { PreviewPanel } from './PreviewPanel';

export default function BlueprintPage() {
  const { name = '' } = useParams();
  const blueprint = useQuery(blueprintQuery(name));
  const gone = blueprint.isError && asApiError(blueprint.error).status === 404;
  return (
    <>
      <Breadcrumb to="/blueprints" list="Blueprints" />
      <PageHeader
        title={name}
        note={blueprint.data?.blueprint.description || (gone ? 'not found' : ' ')}
      />
      {gone ? (
        <EmptyState
          icon="search"
          title="The active revision has no blueprint with this name"
          action={<Link to="/blueprints">All blueprints</Link>}
        />
      ) : (
        <QueryState query={blueprint} what="this blueprint" skeleton={<Skeleton lines={9} />}>
          {(data) => <BlueprintView key={name} detail={data} />}
        </QueryState>
      )}
    </>
  );
}

function BlueprintView({ detail }: { detail: BlueprintDetail }) {
  return (
    <div className={styles.grid}>
      {detail.issues.length > 0 && (
        <Panel
          title="Issues"
          note="in the latest revision"
          className={styles.wide}
          actions={<Link to="/gitops">All issues</Link>}
        >
          <IssueList issues={detail.issues} />
        </Panel>
      )}
      <BlueprintPipelines name={detail.blueprint.name} fleets={detail.usedBy} />
      <Panel title="YAML" note="its own spec; keys sorted, without comments" flush>
        <PlainConfig config={{ body: detail.yaml }} name="the blueprint" />
      </Panel>
      <div className={styles.column}>
        <Chain detail={detail} /> <Users detail={detail} />
      </div>
      <ParametersPanel parameters={detail.parameters} own={detail.blueprint.name} />
      <PreviewPanel detail={detail} />
      <CommitsPanel object={`Blueprint/${detail.blueprint.name}`} className={styles.wide} />
    </div>
  );
}

/** What is merged, from the first to the last. */
function Chain({ detail }: { detail: BlueprintDetail }) {
  const template = useQuery(gitopsStatusQuery).data?.fileUrl;
  const own = detail.blueprint.name;
  return (
    <Panel title="Layers" note="later layers win">
      <ol className={styles.layers}>
        {detail.chain.map((layer) => (
          <li key={layer.name} className={styles.layer} data-own={layer.name === own}>
            <div className={styles.layerHead}>
              {layer.name === own ? (
                <strong>{layer.name}</strong>
              ) : (
                <Link to={`/blueprints/${encodeURIComponent(layer.name)}`}>{layer.name}</Link>
              )}
              <FileLink
                template={template}
                revision={layer.source.commit}
                file={layer.source.path}
                line={layer.source.line ?? 0}
              />
            </div>
            <ul className={styles.fragments} aria-label={`Fragments of ${layer.name}`}>
              {layer.fragments.map((fragment) => (
                <li key={fragment.name}>
                  <span>
                    {fragment.name} <span className={styles.muted}>fragment</span>
                  </span>
                  <code>{fragment.when ? `when ${fragment.when}` : 'always'}</code>
                  {fragment.remove.length > 0 && <code>removes {fragment.remove.join(', ')}</code>}
                </li>
              ))}
              {layer.remove.length > 0 && (
                <li>
                  <code>removes {layer.remove.join(', ')}</code>
                </li>
              )}
            </ul>
            {layer.references && (
              <ul
                className={styles.fragments}
                aria-label={`Sources and destinations of ${layer.name}`}
              >
                {layer.references.map(({ role, name, use, pipelines }) => (
                  <li key={name}>
                    <span>
                      {name}{' '}
                      <span className={styles.muted}>
                        {role} of {pipelines.join(', ')}
                      </span>
                    </span>
                    <code>{use}</code>
                  </li>
                ))}
              </ul>
            )}
            {layer.steps && (
              <ul className={styles.fragments} aria-label={`Steps of ${layer.name}`}>
                {layer.steps.map(({ pipeline, name, use, conditional, before }) => (
                  <li key={`${pipeline} ${name}`}>
                    <span>
                      {name}{' '}
                      <span className={styles.muted}>
                        {conditional ? 'conditional step' : 'step'} in {pipeline}
                      </span>
                    </span>
                    {use && <code>{use}</code>}
                    {before && <code>before {before}</code>}
                  </li>
                ))}
              </ul>
            )}
          </li>
        ))}
      </ol>
    </Panel>
  );
}

function Users({ detail }: { detail: BlueprintDetail }) {
  const { blueprint, usedBy } = detail;
  return (
    <Panel title="Used by" note={plural(usedBy.length, 'fleet')}>
      <Facts>
        <Fact name="Fleets">
          {usedBy.length === 0 ? 'none' : <NameLinks of="fleets" names={usedBy} />}
        </Fact>
        <Fact name="Blueprints">
          {blueprint.extendedBy.length === 0 ? (
            'none'
          ) : (
            <NameLinks of="blueprints" names={blueprint.extendedBy} />
          )}
        </Fact>
      </Facts>
    </Panel>
  );
}
