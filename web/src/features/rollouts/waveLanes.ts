import type { Rollout } from '../../shared/api/types';
import { durationText } from '../../shared/lib/time';

/** A stretch of time in a lane; both ends are shares of the whole time. */
export type Stretch = { kind: 'approval' | 'running'; from: number; to: number; text: string };
export type Lane = { name: string; stretches: Stretch[] };

/** When each wave waited for a person and when its agents changed, from the beginning until now. */
export function lanesOf(
  rollout: Pick<Rollout, 'waves' | 'status' | 'createdAt' | 'finishedAt'>,
  now: number,
): Lane[] {
  const begin = Date.parse(rollout.createdAt);
  const end = rollout.finishedAt ? Date.parse(rollout.finishedAt) : now;
  const whole = Math.max(1, end - begin);
  const unfinished = rollout.status === 'paused' ? 'unfinished after' : 'running for';
  let free = begin; // when the waves before were over
  return rollout.waves.map((wave) => {
    const stretches: Stretch[] = [];
    const add = (kind: Stretch['kind'], from: number, to: number, word: string) => {
      if (to <= from) return;
      const share = (at: number) => Math.min(1, Math.max(0, (at - begin) / whole));
      const text = `${word} ${durationText(to - from)}`;
      stretches.push({ kind, from: share(from), to: share(to), text });
    };
    const started = wave.startedAt ? Date.parse(wave.startedAt) : undefined;
    const finished = wave.finishedAt ? Date.parse(wave.finishedAt) : end;
    if (wave.requireApproval && (started !== undefined || wave.status === 'waiting_approval')) {
      add('approval', free, started ?? end, 'waited for approval');
    }
    if (started !== undefined) {
      add(
        'running',
        started,
        finished,
        wave.finishedAt || rollout.finishedAt ? 'took' : unfinished,
      );
      free = finished;
    }
    return { name: wave.name, stretches };
  });
}
