import { Link } from 'react-router';
import type { Stats } from '../../shared/api/types';
import { Holds } from '../../shared/history/Holds';
import { useNow } from '../../shared/lib/clock';
import { countText } from '../../shared/lib/numbers';
import { mayFollowRestore } from '../../shared/lib/restore';
import { NextStepView, ProblemCause } from '../../shared/recovery/NextStepView';
import { EmptyState } from '../../shared/ui/EmptyState';
import { Icon } from '../../shared/ui/Icon';
import { MissingMasking } from '../../shared/ui/MaskingChanges';
import { NameLinks } from '../../shared/ui/NameLinks';
import { Panel } from '../../shared/ui/Panel';
import { RunbookLink } from '../../shared/ui/RunbookLink';
import { toneIcon } from '../../shared/ui/Status';
import { type Item, itemsOf, worstFirst } from './attention';
import styles from './NeedsYou.module.css';
import { releaseItems } from './releaseItems';
import { certificateItems, channelItems, restoreItems } from './serverItems';
import { tokenItems } from './tokenItems';

export function NeedsYou({ stats }: { stats: Stats }) {
  const now = useNow();
  const items = worstFirst([
    ...restoreItems(stats.server.readOnly),
    ...certificateItems(stats.server.certificateExpiresAt, now),
    ...itemsOf(stats, mayFollowRestore(stats.server.readOnly)),
    ...channelItems(stats.failingChannels ?? []),
    ...releaseItems(stats.latestRelease),
    ...tokenItems(stats.expiringTokens, now),
  ]);
  return (
    <Panel title="Needs attention" note={items.length > 0 ? items.length : undefined} flush>
      {items.length === 0 ? (
        <EmptyState icon="checkCircle" title="All clear">
          No agent is offline, unhealthy or failing to apply its configuration.
        </EmptyState>
      ) : (
        <ul className={styles.items}>
          {items.map((item) => (
            <li key={item.id} className={styles.item} data-tone={item.tone}>
              <Icon name={toneIcon(item.tone)} size={17} className={styles.icon} />
              <div className={styles.text}>
                <p className={styles.title}>{item.text}</p>
                {item.details && <p className={styles.details}>{item.details}</p>}
                {(item.next || item.holds || item.missingMasking) && <Change item={item} />}
                {item.agents && <NamedAgents agents={item.agents} count={item.count ?? 0} />}
                {item.runbook && (
                  <p className={styles.named}>
                    <RunbookLink name={item.runbook} />
                  </p>
                )}
              </div>
              <Link to={item.to} className={styles.link}>
                {item.link}
                <Icon name="chevronRight" size={12} />
              </Link>
            </li>
          ))}
        </ul>
      )}
    </Panel>
  );
}

function Change({ item }: { item: Item }) {
  const { next, text, holds, alsoIn, waiting, missingMasking = {} } = item;
  return (
    <div className={styles.next}>
      {next?.problem && <ProblemCause problem={next.problem} />}
      <Holds holds={holds} />
      <NextStepView next={next} title={text} />
      {alsoIn && (
        <div className={styles.fleets}>
          Also affected: <NameLinks names={alsoIn} of="fleets" />
        </div>
      )}
      {waiting && (
        <div className={styles.fleets}>
          Waiting for this: <NameLinks names={waiting} of="fleets" />
        </div>
      )}
      {Object.entries(missingMasking).map(([fleet, changes]) => (
        <MissingMasking key={fleet} fleet={fleet} changes={changes} />
      ))}
    </div>
  );
}

function NamedAgents({ agents, count }: { agents: NonNullable<Item['agents']>; count: number }) {
  const rest = count - agents.length;
  return (
    <p className={styles.named}>
      {agents.map((agent) => (
        <Link key={agent.id} to={`/agents/${agent.id}`} title={agent.hostname}>
          {agent.hostname || agent.id}
        </Link>
      ))}
      {rest > 0 && <span>and {countText(rest)} more</span>}
    </p>
  );
}
