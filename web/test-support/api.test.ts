import { expect, it, onTestFinished } from 'vitest';
import { startApi } from './api';

it('fails pending requests and their follow-ups before the next test starts', async () => {
  let failures = 0;
  // These hooks run in reverse order, so this one follows the API's.
  onTestFinished(() => expect(failures).toBe(2));
  await startApi();
  const send = () => fetch('/api/v1/agents').catch(() => failures++);
  void send().then(send);
});
