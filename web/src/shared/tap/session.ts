import { get, post, remove } from '../api/client';
import { type ApiError, asApiError } from '../api/problem';
import type { components } from '../api/schema';

type Schemas = components['schemas'];
export type TapRequest = Schemas['TemporaryChangeRequest'];
export type SampledRecord = Schemas['SampledRecord'];
export type SampleSummary = Schemas['SampleSummary'];

export type TapState = {
  change: Schemas['TemporaryChange'];
  records: readonly SampledRecord[];
  summary?: SampleSummary;
  /** The last request failed. The tap continues unless it has ended. */
  error?: ApiError | undefined;
  /** No more records will arrive. */
  over: boolean;
};

const POLL_MILLIS = 1_000;
/** The server reads the whole sample for a summary, so not every poll requests one. */
const SUMMARY_ROUNDS = 3;

/**
 * Starts a tap and reports its records until it finishes or `stop` aborts. Always ends it on the
 * server, which deletes the records there. Rejects only if it could not start.
 */
export async function runTap(
  agent: string,
  request: TapRequest,
  stop: AbortSignal,
  report: (state: TapState) => void,
): Promise<void> {
  const change = await post('/agents/{id}/temporary-changes', request, { path: { id: agent } });
  const path = { id: agent, change: change.id };
  let state: TapState = { change, records: [], over: false };
  for (let round = 1; !state.over && !stop.aborted; round++) {
    report(state);
    await pause(stop);
    state = await poll(path, state, stop.aborted || round % SUMMARY_ROUNDS === 0);
  }
  try {
    await remove('/agents/{id}/temporary-changes/{change}', { path });
    const { removalWaitsFor } = await get('/agents/{id}/temporary-changes/{change}', { path });
    if (removalWaitsFor) state = { ...state, change: { ...state.change, removalWaitsFor } };
  } catch (error) {
    state = { ...state, error: state.error ?? asApiError(error) };
  }
  report({ ...state, over: true });
}

async function poll(
  path: { id: string; change: string },
  last: TapState,
  summarize: boolean,
): Promise<TapState> {
  let state = last;
  try {
    for (let more = true; more;) {
      const query = { after: state.records.at(-1)?.sequence ?? 0 };
      const page = await get('/agents/{id}/temporary-changes/{change}/records', { path, query });
      state = { ...state, change: page.change, records: [...state.records, ...page.items] };
      more = page.more && page.items.length > 0;
    }
    // The collector's count of missing records follows its last records.
    const over =
      state.change.state === 'ended' ||
      (state.change.state === 'finished' && state.change.missingCount !== 'pending');
    const due = summarize || over || !state.summary;
    const items = state.records.reduce((sum, record) => sum + record.items, 0);
    // An ended tap has no records left to summarize.
    if (due && items > (state.summary?.records ?? 0) && state.change.state !== 'ended') {
      const summary = await get('/agents/{id}/temporary-changes/{change}/summary', { path });
      state = { ...state, summary };
    }
    return { ...state, error: undefined, over };
  } catch (failure) {
    const error = asApiError(failure);
    return {
      ...state,
      error,
      over: error.status >= 400 && error.status < 500 && error.status !== 429,
    };
  }
}

function pause(stop: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const done = () => {
      clearTimeout(timer);
      stop.removeEventListener('abort', done);
      resolve();
    };
    const timer = setTimeout(done, POLL_MILLIS);
    stop.addEventListener('abort', done);
  });
}
