import { useQuery } from '@tanstack/react-query';
import { agentComponentsQuery } from '../../shared/api/queries/agents';
import type { AgentDetail, ComponentSet } from '../../shared/api/types';
import { EmptyState } from '../../shared/ui/EmptyState';
import { Panel } from '../../shared/ui/Panel';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import styles from './ComponentsPanel.module.css';

const ORDER = ['receivers', 'processors', 'exporters', 'connectors', 'extensions'];

function place(kind: string): number {
  const index = ORDER.indexOf(kind);
  return index < 0 ? ORDER.length : index;
}

/** Asked for apart, because the list is long and seldom looked at. */
export function useComponents({ agent }: AgentDetail) {
  const hash = agent.availableComponentsHash;
  return useQuery({
    ...agentComponentsQuery(agent.id, hash ?? ''),
    enabled: hash !== undefined,
  });
}

/** What is built into the collector: a configuration can use these and no others. */
export function ComponentsPanel({ agent }: { agent: AgentDetail }) {
  const components = useComponents(agent);
  if (!agent.agent.availableComponentsHash) {
    return (
      <Panel title="Components">
        <EmptyState icon="plug" title="Components unknown">
          {agent.capabilityNames.includes('ReportsAvailableComponents')
            ? "The agent hasn't reported its components yet."
            : "The agent doesn't have the ReportsAvailableComponents capability."}
        </EmptyState>
      </Panel>
    );
  }
  return (
    <QueryState query={components} what="the components" skeleton={<Skeleton lines={9} />}>
      {(set) => <Kinds components={set.components} />}
    </QueryState>
  );
}

function Kinds({ components }: { components: ComponentSet['components'] }) {
  const kinds = Object.entries(components).sort(
    ([a], [b]) => place(a) - place(b) || a.localeCompare(b),
  );
  return (
    <div className={styles.kinds}>
      {kinds.map(([kind, types]) => (
        <Panel
          key={kind}
          title={kind[0]?.toUpperCase() + kind.slice(1)}
          note={Object.keys(types).length}
        >
          <ul className={styles.types}>
            {Object.keys(types)
              .sort()
              .map((type) => (
                <li key={type}>{type}</li>
              ))}
          </ul>
        </Panel>
      ))}
    </div>
  );
}
