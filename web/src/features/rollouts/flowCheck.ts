import type { Rollout, RolloutWave, WaveDataFlow } from '../../shared/api/types';
import type { StatusWord, Tone } from '../../shared/lib/status';

export type FlowComponent = WaveDataFlow['components'][number];
export type CheckedWave = RolloutWave & { dataFlow: WaveDataFlow };

const FLOW_STATES: Record<WaveDataFlow['state'], StatusWord> = {
  pending: { tone: 'unknown', word: 'Data flow not checked' },
  checking: { tone: 'progressing', word: 'Checking data flow' },
  passed: { tone: 'ok', word: 'Data is flowing' },
  unproven: { tone: 'unknown', word: 'Data flow unproven' },
  failed: { tone: 'failed', word: 'Data flow check failed' },
  volume_drop: { tone: 'attention', word: 'Volume dropped' },
  accepted: { tone: 'ok', word: 'Volume drop accepted' },
};

/** The state is also `failed` while a finding, such as a lost mask, pauses a wave in which no agent failed. */
export function flowStatus({ state, findings }: WaveDataFlow): StatusWord {
  return state === 'failed' && !findings.some(({ outcome }) => outcome === 'failed')
    ? { tone: 'attention', word: 'Stopped by a check' }
    : FLOW_STATES[state];
}

export const OUTCOMES: Record<
  WaveDataFlow['findings'][number]['outcome'],
  { tone: Tone; word: string }
> = {
  failed: { tone: 'failed', word: 'failed' },
  lower_volume: { tone: 'attention', word: 'with lower volume' },
  unproven: { tone: 'unknown', word: 'unproven' },
  passed: { tone: 'ok', word: 'passed' },
};

/** The waves that have a result, in their order. */
export function checkedWaves({ waves }: Pick<Rollout, 'waves'>): CheckedWave[] {
  return waves.filter((wave): wave is CheckedWave => (wave.dataFlow?.findings.length ?? 0) > 0);
}

/** `−60 %`, or why there is no comparison. */
export function changeText({ before, after }: FlowComponent): string {
  if (!before) return 'no earlier data';
  if (!after) return 'not reported';
  // A sum over other agents is no comparison.
  if (before.itemsPerSecond === 0 || before.agents !== after.agents) return '';
  const percent = Math.round((after.itemsPerSecond / before.itemsPerSecond - 1) * 100);
  return percent === 0 ? '0 %' : `${percent > 0 ? '+' : '−'}${Math.abs(percent)} %`;
}
