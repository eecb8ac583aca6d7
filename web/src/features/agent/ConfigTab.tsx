import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { useSearchParams } from 'react-router';
import { agentConfigQuery } from '../../shared/api/queries/agents';
import type { AgentDetail, ConfigDocument, ConfigSource } from '../../shared/api/types';
import { compareConfigs } from '../../shared/lib/configDiff';
import { diffRows, plainLines } from '../../shared/lib/diffRows';
import { useMediaQuery } from '../../shared/lib/useMediaQuery';
import { CompactDiff, SideBySide } from '../../shared/ui/DiffViews';
import { EmptyState } from '../../shared/ui/EmptyState';
import { Choice } from '../../shared/ui/Menu';
import { Panel } from '../../shared/ui/Panel';
import { PlainConfig } from '../../shared/ui/PlainConfig';
import { QueryState, Skeleton } from '../../shared/ui/QueryState';
import { ComparisonNote, ProofNote } from './ComparisonNote';
import styles from './ConfigTab.module.css';
import { SourcesView } from './SourcesView';

const NAMES: Record<ConfigSource, string> = {
  assigned: 'Declared in Git',
  desired: 'Offered',
  effective: 'Effective',
};

const VIEWS = [
  { value: 'side', label: 'Side by side' },
  { value: 'diff', label: 'Differences' },
  { value: 'plain', label: 'As reported' },
  { value: 'sources', label: 'Sources' },
] as const;
type View = (typeof VIEWS)[number]['value'];

/** Two columns of YAML need this much room. */
const WIDE = '(min-width: 1100px)';
/** Above this size a comparison in the browser would take too long. */
const MAX_COMPARED_CHARACTERS = 400_000;

export default function ConfigTab({ agent }: { agent: AgentDetail }) {
  const [search, setSearch] = useSearchParams();
  const { id, assignment, effectiveConfigHash } = agent.agent;
  const { assignedConfigHash, desiredConfigHash } = assignment;
  const planned = assignedConfigHash !== undefined && assignedConfigHash !== desiredConfigHash;
  const pair = planned && search.get('pair') === 'planned' ? 'planned' : 'effective';
  // It opens where something differs.
  const usual: View = pair === 'planned' || agent.proof.result === 'differs' ? 'diff' : 'side';
  const view: View = VIEWS.find(({ value }) => value === search.get('view'))?.value ?? usual;
  const set = (name: string, value: string, absent: string) => {
    const next = new URLSearchParams(search);
    if (value === absent) next.delete(name);
    else next.set(name, value);
    setSearch(next, { replace: true, preventScrollReset: true });
  };
  const [left, right]: [ConfigSource, ConfigSource] =
    pair === 'planned' ? ['desired', 'assigned'] : ['desired', 'effective'];
  const hashes: Record<ConfigSource, string | undefined> = {
    assigned: assignedConfigHash,
    desired: desiredConfigHash,
    effective: effectiveConfigHash,
  };
  return (
    <>
      <div className={styles.choices}>
        <Choice
          legend="View"
          legendHidden
          value={view}
          options={VIEWS}
          onChange={(value) => set('view', value, usual)}
        />
        {planned && view !== 'sources' && (
          <Choice
            legend="Compare the offer with"
            legendHidden
            value={pair}
            options={[
              { value: 'effective', label: 'Offered → Effective' },
              { value: 'planned', label: 'Offered → Declared in Git' },
            ]}
            onChange={(value) => set('pair', value, 'effective')}
          />
        )}
      </div>
      {view === 'sources' ? (
        <SourcesView id={id} hash={assignedConfigHash} />
      ) : (
        <Pair
          agent={agent}
          key={`${id} ${pair}`}
          left={left}
          right={right}
          leftHash={hashes[left]}
          rightHash={hashes[right]}
          view={view}
        />
      )}
    </>
  );
}

function Pair({
  agent,
  left,
  right,
  leftHash,
  rightHash,
  view,
}: {
  agent: AgentDetail;
  left: ConfigSource;
  right: ConfigSource;
  leftHash: string | undefined;
  rightHash: string | undefined;
  view: View;
}) {
  const { id } = agent.agent;
  const leftQuery = useQuery({
    ...agentConfigQuery(id, left, leftHash ?? ''),
    enabled: leftHash !== undefined,
  });
  const rightQuery = useQuery({
    ...agentConfigQuery(id, right, rightHash ?? ''),
    enabled: rightHash !== undefined,
  });
  if (leftHash === undefined && rightHash === undefined) {
    return (
      <Panel title="Configuration">
        <Missing agent={agent} source={left} />
      </Panel>
    );
  }
  if (leftHash === undefined || rightHash === undefined) {
    const [there, away, query] =
      leftHash === undefined ? [right, left, rightQuery] : [left, right, leftQuery];
    return (
      <div className={styles.two}>
        <Panel title={NAMES[there]} flush>
          <QueryState query={query} what="this configuration" skeleton={<Skeleton lines={9} />}>
            {(data) => <PlainConfig config={data} name={NAMES[there]} />}
          </QueryState>
        </Panel>
        <Panel title={NAMES[away]}>
          <Missing agent={agent} source={away} />
        </Panel>
      </div>
    );
  }
  return (
    <QueryState query={leftQuery} what="this configuration" skeleton={<Skeleton lines={9} />}>
      {(leftConfig) => (
        <QueryState query={rightQuery} what="this configuration" skeleton={<Skeleton lines={9} />}>
          {(rightConfig) => (
            <Compared agent={agent} left={leftConfig} right={rightConfig} view={view} />
          )}
        </QueryState>
      )}
    </QueryState>
  );
}

function Compared({
  agent,
  left,
  right,
  view,
}: {
  agent: AgentDetail;
  left: ConfigDocument;
  right: ConfigDocument;
  view: View;
}) {
  const wide = useMediaQuery(WIDE);
  // The server stores a comment in the place of a report that is above its limit.
  const tooLarge =
    right.body.startsWith('# the reported configuration is too large') ||
    left.body.length + right.body.length > MAX_COMPARED_CHARACTERS;
  const proof = right.source === 'effective' ? agent.proof : undefined;
  const comparison = useMemo(
    () => (tooLarge ? undefined : compareConfigs(left.body, right.body, proof)),
    [left, right, tooLarge, proof],
  );
  const rows = useMemo(() => {
    if (tooLarge) return [];
    return comparison
      ? diffRows(comparison.left, comparison.right)
      : diffRows(plainLines(left.body), plainLines(right.body));
  }, [comparison, left, right, tooLarge]);

  if (tooLarge || view === 'plain') {
    return (
      <>
        {tooLarge && proof && <ProofNote agent={agent} comparison={undefined} />}
        {tooLarge && (
          <p className={styles.note}>These configurations are too large to compare here.</p>
        )}
        <div className={styles.two}>
          {[left, right].map((config) => (
            <Panel key={config.source} title={NAMES[config.source]} flush>
              <PlainConfig config={config} name={NAMES[config.source]} />
            </Panel>
          ))}
        </div>
      </>
    );
  }
  const names = { left: NAMES[left.source], right: NAMES[right.source] };
  return (
    <>
      {right.source === 'effective' ? (
        <ProofNote agent={agent} comparison={comparison} />
      ) : (
        <ComparisonNote comparison={comparison} />
      )}
      <Panel
        title={`${names.left} → ${names.right}`}
        note={`${left.hash.slice(0, 7)} → ${right.hash.slice(0, 7)}`}
        flush
        className={right.source === 'effective' ? styles.report : undefined}
      >
        {view === 'side' ? (
          <SideBySide rows={rows} names={names} wide={wide} />
        ) : (
          <CompactDiff rows={rows} names={names} effective={right.source === 'effective'} />
        )}
      </Panel>
    </>
  );
}

/** Why a configuration is not there. */
function Missing({ agent, source }: { agent: AgentDetail; source: ConfigSource }) {
  if (source === 'effective') {
    return (
      <EmptyState icon="file" title="No effective configuration reported">
        {agent.capabilityNames.includes('ReportsEffectiveConfig')
          ? "The agent hasn't reported it yet."
          : "The agent doesn't have the ReportsEffectiveConfig capability. Enable reports_effective_config in the supervisor."}
      </EmptyState>
    );
  }
  return (
    <EmptyState icon="file" title="Nothing offered yet">
      {agent.agent.assignment.error ||
        (agent.agent.kind === 'collector'
          ? 'No fleet in Git matches this agent.'
          : 'Only collectors get a configuration.')}
    </EmptyState>
  );
}
