import type { Rollout } from '../../shared/api/types';
import { rateText } from '../../shared/flow/text';
import { countText, hostsText, plural } from '../../shared/lib/numbers';
import { waveLabel } from '../../shared/lib/rollouts';
import { sentence } from '../../shared/lib/sentence';
import { Panel } from '../../shared/ui/Panel';
import { ScrollArea } from '../../shared/ui/ScrollArea';
import { Status } from '../../shared/ui/Status';
import table from '../../shared/ui/table.module.css';
import styles from './DataFlow.module.css';
import {
  type CheckedWave,
  changeText,
  checkedWaves,
  type FlowComponent,
  flowStatus,
  OUTCOMES,
} from './flowCheck';
import { openFindings } from './verdict';

/**
 * The data flow check of every wave that has a result. The latest one and problems are open, unless
 * the page states the findings of the analysis above.
 */
export function DataFlowPanel({ rollout }: { rollout: Pick<Rollout, 'waves' | 'analysis'> }) {
  const waves = checkedWaves(rollout);
  const isStated = openFindings(rollout).length > 0;
  if (waves.length === 0) return null;
  return (
    <Panel title="Data flow" note="each wave's agents before and after the change">
      <div className={styles.waves}>
        {waves.map((wave) => (
          <WaveResult
            key={wave.index}
            wave={wave}
            open={!isStated && (wave === waves.at(-1) || wave.dataFlow.state !== 'passed')}
            brief={isStated}
          />
        ))}
      </div>
    </Panel>
  );
}

/** For an approval: what the change did to the data of the last wave that got it. */
export function DataFlowOfLastWave({
  rollout,
  fleet,
}: {
  rollout: Pick<Rollout, 'waves'>;
  /** Given if other fleets are shown too; a result that passed then starts closed. */
  fleet?: string | undefined;
}) {
  const wave = checkedWaves(rollout).at(-1);
  if (!wave) return null;
  return <WaveResult wave={wave} fleet={fleet} open={!fleet || wave.dataFlow.state !== 'passed'} />;
}

function WaveResult({
  wave,
  fleet,
  open,
  brief = false,
}: {
  wave: CheckedWave;
  fleet?: string | undefined;
  open: boolean;
  brief?: boolean;
}) {
  const { dataFlow } = wave;
  const name = waveLabel(wave);
  return (
    <details className={styles.wave} open={open}>
      <summary>
        <span className={styles.head}>
          <strong>Wave {name}</strong>
          {!brief && (
            <>
              <Status status={flowStatus(dataFlow)} />
              <span className={styles.muted}>{sentence(dataFlow.text)}</span>
            </>
          )}
        </span>
      </summary>
      <ul className={styles.findings}>
        {dataFlow.findings
          .filter(({ outcome }) => outcome !== 'passed')
          .map(({ code, outcome, agents, hosts, text }) => (
            <li key={code}>
              <Status
                status={{
                  tone: OUTCOMES[outcome].tone,
                  word: `${plural(agents, 'agent')} ${OUTCOMES[outcome].word}`,
                }}
              />
              <span>{text}</span>
              {hosts.length > 0 && (
                <span className={styles.muted}>{hostsText({ hosts, agents })}</span>
              )}
            </li>
          ))}
      </ul>
      {dataFlow.components.length > 0 && (
        <Comparison wave={fleet ? `${name} in ${fleet}` : name} components={dataFlow.components} />
      )}
    </details>
  );
}

function Comparison({ wave, components }: { wave: string; components: readonly FlowComponent[] }) {
  return (
    <ScrollArea label={`Data flow of wave ${wave}`} className={styles.comparison}>
      <table className={table.table}>
        <thead>
          <tr>
            <th scope="col">Component</th>
            {['Before', 'After', 'Change'].map((title) => (
              <th key={title} scope="col" className={table.number}>
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {components.map((each) => (
            <tr key={`${each.kind} ${each.id} ${each.signal}`}>
              <td>
                <code>{each.id}</code>{' '}
                <span className={styles.muted}>
                  {each.signal} {each.kind}
                </span>
              </td>
              <Figures kind={each.kind} figures={each.before} />
              <Figures kind={each.kind} figures={each.after} />
              <td className={table.number}>{changeText(each)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </ScrollArea>
  );
}

function Figures({
  kind,
  figures,
}: {
  kind: FlowComponent['kind'];
  figures: FlowComponent['after'];
}) {
  if (!figures) return <td className={table.number}>–</td>;
  const { itemsPerSecond, lostPerSecond, queueSize } = figures;
  return (
    <td className={table.number}>
      {rateText(itemsPerSecond)}
      {lostPerSecond > 0 && (
        <div className={styles.lost}>
          {rateText(lostPerSecond)} {kind === 'receiver' ? 'refused' : 'dropped'}
        </div>
      )}
      {queueSize > 0 && <div className={styles.muted}>{countText(queueSize)} queued</div>}
    </td>
  );
}
