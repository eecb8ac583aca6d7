import { expect, it } from 'vitest';
import { startApi } from '../../../test-support/api';
import { usableButton } from '../../../test-support/buttons';
import { renderPage } from '../../../test-support/render';
import { get } from '../../shared/api/client';
import { rememberCsrfToken } from '../../shared/api/session';
import type { AnalysisFinding, Rollout } from '../../shared/api/types';
import { Actions } from './Actions';

const PAUSED = '0199d3a0-0000-7000-8000-000000000003';

it.each([
  ['revert', 'failed', 'fail', 'Retry failed', true],
  ['revert', 'failed', 'no', 'Retry failed', true],
  ['restart', 'failed', 'fail', 'Retry failed', true],
  ['restart', 'failed', 'no', 'Retry failed', true],
  ['revert', 'running', 'pause', 'Abort', false],
] as const)(
  'leads a %s with a %s wave and %s finding with “%s”',
  async (purpose, status, severity, label, isPrimary) => {
    await startApi();
    rememberCsrfToken((await get('/auth/me')).csrfToken);
    const stored = await get('/rollouts/{id}', { path: { id: PAUSED } });
    const found = { id: 'vanished:otlp', code: 'vanished', text: 'otlp stopped' } as const;
    const where = { wave: 0, since: '2026-11-30T14:00:00Z', agents: 1, hosts: [], series: [] };
    const findings: AnalysisFinding[] = severity === 'no' ? [] : [{ ...found, ...where, severity }];
    const rollout: Rollout = {
      ...stored,
      purpose,
      waves: stored.waves.map((wave) => ({ ...wave, status })),
      analysis: { result: 'failed', text: '', checks: [], findings, unproven: [] },
    };
    renderPage(<Actions rollout={rollout} finding={findings[0]} />, '/', '/');

    expect(await usableButton(label)).toBe(document.querySelector('button'));
    const primary = [...document.querySelectorAll('button[class*="primary"]')];
    expect(primary.map((each) => each.textContent)).toEqual(isPrimary ? [label] : []);
  },
);
