import { fireEvent, screen, waitFor } from '@testing-library/react';
import { useState } from 'react';
import { expect, it } from 'vitest';
import { startApi, type TestApi } from '../../../test-support/api';
import { usableButton } from '../../../test-support/buttons';
import {
  BAD,
  GOOD,
  PRODUCTION,
  QUESTION,
  STAGING,
  STOPPED,
  URGENT,
} from '../../../test-support/fake-api/history.mjs';
import {
  actionPlan,
  commitPlan,
  promotionPlan,
  revertPlan,
} from '../../../test-support/fake-api/plans.mjs';
import { renderPage } from '../../../test-support/render';
import { get } from '../api/client';
import { rememberCsrfToken } from '../api/session';
import type { NextStep } from '../api/types';
import { Revision } from '../history/Commits';
import { ACTION_LABELS, type Action } from './action';
import { NextStepView } from './NextStepView';
import { useActions } from './useActions';

const PAUSED = '0199d3a0-0000-7000-8000-000000000003';
const COMMIT = { sha: BAD.sha, fleets: [STAGING, PRODUCTION] };
const UNDO_PLAN = `/commits/${BAD.sha}/undo-plan`;
const SKIP: Action = {
  kind: 'skip_soak',
  fleet: PRODUCTION,
  waiting: [{ ...URGENT, revision: URGENT.sha, label: 'a1b2c3d' }],
};

function Opener({ action }: { action: Action }) {
  const { button, dialog } = useActions();
  return (
    <>
      {button(action)}
      {dialog}
    </>
  );
}

/** A response is a body, or the status of an error. */
async function open(action: Action, responses: Record<string, unknown> = {}): Promise<TestApi> {
  const api = await startApi();
  rememberCsrfToken((await get('/auth/me')).csrfToken);
  for (const [path, body] of Object.entries(responses))
    api.override(path, typeof body === 'number' ? { status: body } : { status: 200, body });
  renderPage(<Opener action={action} />, '/');
  fireEvent.click(await usableButton(`${ACTION_LABELS[action.kind]}…`));
  return api;
}

const submitButton = () => document.querySelector('[type=submit]') as HTMLButtonElement;
const closed = () => waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());

async function submit() {
  fireEvent.change(await screen.findByLabelText(/^Reason/), { target: { value: 'why' } });
  fireEvent.click(submitButton());
}

async function consent(label: RegExp) {
  const box = await screen.findByLabelText(label);
  expect(submitButton().disabled).toBe(true);
  fireEvent.click(box);
}

it.each<[Action, string, RegExp | undefined, object]>([
  [
    { kind: 'undo', ...COMMIT, fleet: STAGING },
    'Loses',
    undefined,
    { fleets: [STAGING], planId: `undo ${STAGING}` },
  ],
  [
    { kind: 'promote', ...COMMIT, fleet: PRODUCTION },
    'Gains',
    /^Promote despite/,
    { fleets: [PRODUCTION], planId: `promote ${PRODUCTION}` },
  ],
  [{ kind: 'rollback', rolloutId: PAUSED }, 'Loses', undefined, {}],
  [
    { kind: 'revert', fleet: STAGING },
    'Loses',
    undefined,
    { to: GOOD.sha, expedite: false, planId: `plan of ${STAGING}` },
  ],
  [
    { kind: 'unpin', fleet: STAGING },
    'Gains',
    /^Bring back 1 undone commit$/,
    { planId: `plan of ${STAGING}` },
  ],
  [SKIP, 'Gains', /^Ship the failed/, { revision: URGENT.sha, planId: `plan of ${PRODUCTION}` }],
])(
  'shows commits, warnings, delays and diff before it sends %j',
  async (action, verb, asks, body) => {
    const api = await open(action);
    expect(submitButton().disabled).toBe(true);
    await screen.findByText(`${verb} 2 commits`);
    for (const text of [
      BAD.subject,
      URGENT.subject,
      'One agent is offline',
      /may have to wait for: wave 2 needs/,
      /^\+compression/,
    ])
      screen.getByText(text);
    if (asks) await consent(asks);
    await submit();
    await closed();
    expect(api.bodies).toEqual([{ reason: 'why', ...body }]);
  },
);

it('does not say that an undone commit comes back if another commit may fix it', async () => {
  await open({ kind: 'unpin', fleet: STAGING });
  await screen.findByText('was undone, and comes back unless a later commit fixes it');
});

it('shows an equal diff once, and names the fleet in which the undo failed', async () => {
  const fleets = [
    { fleet: STAGING, done: true, message: 'reverted' },
    { fleet: PRODUCTION, done: false, message: 'changes are stopped' },
  ];
  await open(
    { kind: 'undo', ...COMMIT },
    { [`/commits/${BAD.sha}/actions`]: { message: '', fleets } },
  );
  expect(await screen.findAllByText('+compression: gzip')).toHaveLength(1);
  await submit();
  expect((await screen.findByRole('alert')).textContent).toBe(
    `${PRODUCTION}Failed: changes are stopped`,
  );
});

it('lists the commits of two fleets once, and asks for the reason after them', async () => {
  const plan = commitPlan('undo', [STAGING, PRODUCTION]);
  const fleets = plan.fleets.map((fleet, index) => ({
    ...fleet,
    summary: `any wording that names ${URGENT.subject}`,
    plan: { ...fleet.plan, loses: [BAD, URGENT].slice(0, index + 1) },
  }));
  await open({ kind: 'undo', ...COMMIT }, { [UNDO_PLAN]: { ...plan, fleets } });
  await screen.findByText('Loses 2 commits');
  const text = screen.getByRole('dialog', { name: `Undo “${BAD.subject}”` }).textContent;
  expect(text).toMatch(/A pinned fleet gets no.*Payments a1b2c3d \(only in windows-hosts.*Reason/s);
  expect(text.split(URGENT.subject)).toHaveLength(2);
});

it('shows the changed steps, and folds what they generate', async () => {
  const plan = actionPlan(STAGING, 'gains');
  const values = [{ name: 'find', from: '[secrets]', to: '[secrets, emails]' }];
  const steps = [
    { kind: 'changed', pipeline: 'logs', name: 'mask', use: 'mask@2', arguments: values },
    { kind: 'added', role: 'source', pipeline: 'logs', name: 'shop', use: 'syslog', arguments: [] },
  ];
  const changes = plan.changes.map((change) => ({ ...change, steps, foldedDiff: '' }));
  await open(
    { kind: 'unpin', fleet: STAGING },
    { [`/fleets/${STAGING}/unpin-plan`]: { ...plan, changes } },
  );
  const step = await screen.findByText('find: [secrets] → [secrets, emails]');
  expect(step.closest('details')?.open).toBe(true);
  expect(step.closest('ul')?.textContent).toMatch(/Changes step mask.*Adds source shop in logs/);
  expect(screen.getByText('+compression: none').closest('details')?.open).toBe(false);
});

it('begins an undo with the lost masking and the git revert, and loses masking only with consent', async () => {
  const plan = commitPlan('undo', [STAGING]);
  const message = 'logs: mask no longer finds secrets';
  const fleets = plan.fleets.map((fleet) => ({
    ...fleet,
    plan: {
      ...fleet.plan,
      loses: [BAD, URGENT].map((commit) => ({ ...commit, undone: false })),
      masking: [{ kind: 'lost', signal: 'logs', processor: 'transform/mask', message }],
      lostMasks: ['transform/mask'],
      warnings: [`${message}, so data may be exported unmasked`],
    },
  }));
  const api = await open({ kind: 'undo', ...COMMIT }, { [UNDO_PLAN]: { ...plan, fleets } });
  await screen.findByText(message);
  const text = screen.getByRole('dialog').textContent;
  expect(text).toMatch(
    /finds secrets.*use Git instead.*git revert.*Loses 2 commits.*Reason.*Send data/s,
  );
  expect(text.split('finds secrets')).toHaveLength(2);
  await consent(/less or altered masking/);
  await submit();
  await closed();
  expect(api.bodies[0]).not.toHaveProperty('allowUnmasked');
});

it('removes a required mask only with consent', async () => {
  const plan = { ...commitPlan('undo', [STAGING]), needsConsent: true };
  plan.fleets[0]?.plan?.lostRequired.push('transform/cards');
  const api = await open({ kind: 'undo', ...COMMIT }, { [UNDO_PLAN]: plan });
  await consent(/without the required transform\/cards/);
  await submit();
  await closed();
  expect(api.bodies).toMatchObject([{ allowUnmasked: true }]);
});

const UNMASKS = { ...actionPlan(STAGING, 'gains', true), lostRequired: ['transform/cards'] };

it.each<[string, Action, object]>([
  [
    `/fleets/${STAGING}/revert-plan`,
    { kind: 'revert', fleet: STAGING },
    { ...revertPlan(STAGING), plan: UNMASKS },
  ],
  [`/fleets/${STAGING}/unpin-plan`, { kind: 'unpin', fleet: STAGING }, UNMASKS],
  [`/fleets/${PRODUCTION}/promotion-plan`, SKIP, { ...promotionPlan(PRODUCTION), plan: UNMASKS }],
])('asks for consent if %s removes a required mask', async (path, action, plan) => {
  await open(action, { [path]: plan });
  await consent(/without the required transform\/cards/);
  expect(submitButton().disabled).toBe(false);
});

it.each<[string, Action, object]>([
  [
    `/fleets/${STAGING}/revert-plan`,
    { kind: 'revert', fleet: STAGING },
    { ...revertPlan(STAGING), plan: UNMASKS },
  ],
  [`/fleets/${STAGING}/unpin-plan`, { kind: 'unpin', fleet: STAGING }, UNMASKS],
  [`/fleets/${PRODUCTION}/promotion-plan`, SKIP, { ...promotionPlan(PRODUCTION), plan: UNMASKS }],
])('sends the consent to what %s loses', async (path, action, plan) => {
  const api = await open(action, { [path]: plan });
  await consent(/without the required/);
  await submit();
  await closed();
  expect(api.bodies).toMatchObject([{ allowUnmasked: true }]);
});

it.each([true, false])('rolls back hosts that lose a mask only with consent: %s', async (given) => {
  const api = await open(
    { kind: 'rollback', rolloutId: PAUSED },
    { [`/rollouts/${PAUSED}/rollback-plan`]: { ...UNMASKS, gains: [] } },
  );
  const checkbox = await screen.findByRole('checkbox', { name: /required transform\/cards/ });
  if (given) fireEvent.click(checkbox);
  await submit();
  await closed();
  expect(api.bodies).toEqual([{ reason: 'why', ...(given && { allowUnmasked: true }) }]);
});

it('rolls back with consent if the plan cannot be loaded', async () => {
  const api = await open(
    { kind: 'rollback', rolloutId: PAUSED },
    { [`/rollouts/${PAUSED}/rollback-plan`]: 429 },
  );
  await consent(/^Roll back without a preview/);
  await submit();
  await closed();
  expect(api.requests).toContain(`POST /rollouts/${PAUSED}/actions/rollback`);
});

it('does not unpin if the plan cannot be loaded', async () => {
  await open({ kind: 'unpin', fleet: STAGING }, { [`/fleets/${STAGING}/unpin-plan`]: 429 });
  await screen.findByRole('alert');
  expect(screen.queryByRole('checkbox')).toBeNull();
  expect(submitButton().disabled).toBe(true);
});

it('offers only the git revert if the server can undo nothing', async () => {
  const plan = { ...commitPlan('undo', []), planId: undefined, fleets: [] };
  await open({ kind: 'undo', ...COMMIT }, { [UNDO_PLAN]: plan });
  await screen.findByText(/^git revert/);
  expect(submitButton().disabled).toBe(true);
});

it('opens the plan of the rollback from the undo of an unfinished rollout', async () => {
  const plan = commitPlan('undo', [STAGING]);
  Object.assign(plan.fleets[0] ?? {}, { rollbackRolloutId: PAUSED });
  const api = await open({ kind: 'undo', ...COMMIT }, { [UNDO_PLAN]: plan });
  fireEvent.click(await usableButton('Roll back instead…'));
  await submit();
  await closed();
  expect(api.requests.filter((each) => each.startsWith('POST'))).toEqual([
    `POST /rollouts/${PAUSED}/actions/rollback`,
  ]);
});

it('promotes to no fleet until one is selected', async () => {
  const api = await open({ kind: 'promote', ...COMMIT });
  fireEvent.change(screen.getByLabelText('Fleet'), { target: { value: PRODUCTION } });
  await screen.findByText('Gains 2 commits');
  expect(api.requests.filter((each) => each.includes('-plan'))).toEqual([
    `GET /commits/${BAD.sha}/promote-plan?fleet=${PRODUCTION}`,
  ]);
});

it('preselects no revision if the server proposes none', async () => {
  const plan = { revisions: revertPlan(STAGING).revisions, refusal: 'name a revision' };
  await open({ kind: 'revert', fleet: STAGING }, { [`/fleets/${STAGING}/revert-plan`]: plan });
  await screen.findByText('Name a revision');
  expect(screen.getByLabelText<HTMLSelectElement>('Revision').value).toBe('');
  expect(submitButton().disabled).toBe(true);
});

it('preselects no default that skips a revision', async () => {
  const plan = { ...revertPlan(STAGING), to: 'older' };
  await open({ kind: 'revert', fleet: STAGING }, { [`/fleets/${STAGING}/revert-plan`]: plan });
  await screen.findByText('Select a revision to see its plan');
  expect(screen.getByLabelText<HTMLSelectElement>('Revision').value).toBe('');
  expect(submitButton().disabled).toBe(true);
});

it('shows the new plan and asks again when the plan has changed', async () => {
  const api = await open(SKIP);
  await consent(/^Ship the failed/);
  const plan = { ...actionPlan(PRODUCTION, 'gains'), warnings: ['another plan'] };
  api.override(`/fleets/${PRODUCTION}/promotion-plan`, {
    status: 200,
    body: { ...promotionPlan(PRODUCTION), plan },
  });
  api.override(`/fleets/${PRODUCTION}/actions`, { status: 409 });
  await submit();
  await screen.findByText('Another plan');
  expect(submitButton().disabled).toBe(true);
});

it('names the fleet in which a waiting commit has failed', async () => {
  await open(SKIP);
  await screen.findByText(`It is failing in fleet ${STAGING}`);
  expect(screen.queryByText('It is soaking')).toBeNull();
});

const EXPEDITED = { ...actionPlan(STAGING, 'loses'), delays: [] };
const UNDO = commitPlan('undo', [STAGING]);

it.each<[string, Action, object]>([
  [
    UNDO_PLAN,
    { kind: 'undo', ...COMMIT, fleet: STAGING },
    { ...UNDO, fleets: [{ ...UNDO.fleets[0], plan: EXPEDITED }] },
  ],
  [
    `/fleets/${STAGING}/revert-plan`,
    { kind: 'revert', fleet: STAGING },
    { ...revertPlan(STAGING), plan: EXPEDITED },
  ],
])('reloads %s when the operator expedites', async (path, action, body) => {
  const api = await open(action);
  await screen.findByText(/wave 2 needs/);
  api.override(path, { status: 200, body });
  const box = screen.getByLabelText(/^Expedite/);
  fireEvent.click(box);
  expect(submitButton().disabled).toBe(true);
  await waitFor(() => expect(screen.queryByText(/wave 2 needs/)).toBeNull());
  expect(api.requests.filter((each) => each.includes(path)).at(-1)).toContain('expedite=true');
  expect(screen.getByLabelText(/^Expedite/)).toBe(box);
  await submit();
  await closed();
  expect(api.bodies).toMatchObject([{ expedite: true }]);
});

it('accepts only the selected failures', async () => {
  const api = await open({ kind: 'accept_failures', fleet: STAGING });
  await consent(/^Memory use has tripled/);
  await submit();
  await closed();
  expect(api.bodies).toEqual([{ failures: ['00000001'], reason: 'why' }]);
});

function Live() {
  const [next, setNext] = useState<NextStep>(QUESTION);
  const update = () => setNext({ kind: 'wait', text: 'nothing to do', answers: [] });
  return (
    <>
      <NextStepView next={next} />
      <button type="button" onClick={update}>
        Update
      </button>
    </>
  );
}

it('keeps the plan of an answer open when a live update replaces the question', async () => {
  await startApi();
  renderPage(<Live />, '/');
  fireEvent.click(await usableButton('Accept…'));
  fireEvent.click(screen.getByText('Update'));
  screen.getByText('Next: nothing to do');
  expect(screen.queryByText('Undo…')).toBeNull();
  await screen.findByText('filter/debug passes 60% of logs');
  screen.getByText(/waits only because of it continues/);
  expect(screen.getAllByText(/also accepted in/i)).toHaveLength(1);
  expect(screen.queryByText(/other fleet/)).toBeNull();
});

it('leads with the recommended answer and its consequence, and folds the others', async () => {
  await startApi();
  renderPage(<NextStepView next={STOPPED} />, '/');
  expect((await usableButton('Undo…')).className).toContain('primary');
  expect(screen.getByRole('list', { name: 'Next step' }).textContent).toContain(
    'Result: the hosts return',
  );
  screen.getByRole('link', { name: BAD.subject });
  expect(screen.getByText('Accept…').closest('details')?.open).toBe(false);
  expect(screen.queryByText('Is 9f8e7d6 the cause?')).toBeNull();
});

it.each([
  ['blames the commit of a failure', [], 'Recommended: undo this commit.'],
  [
    'keeps the condition if the cause can be outside of Git',
    [{ kind: 'manual' as const, when: 'the host is at fault', text: 'repair it' }],
    'Recommended if it is bad: undo this commit.',
  ],
])('%s', async (_, others, text) => {
  await startApi();
  const next = { ...STOPPED, answers: [...STOPPED.answers, ...others] };
  renderPage(<NextStepView next={next} about={BAD.sha} />, '/');
  expect((await screen.findByRole('list', { name: 'Next step' })).textContent).toContain(text);
});

it('does not call the suspect "this commit" on the page of another commit', async () => {
  await startApi();
  const answers = QUESTION.answers.map((each) => ({ ...each, when: `"${BAD.subject}" is bad` }));
  renderPage(<NextStepView next={{ ...QUESTION, answers }} about={URGENT.sha} />, '/');
  await screen.findByText('undo that commit');
});

it("links a revision to the fleet's own commit, and not to its sync", async () => {
  const title = { revision: 'b'.repeat(40), label: 'a1b2c3d', subject: '', author: '' };
  renderPage(<Revision title={title} />, '/');
  expect((await screen.findByRole('link')).getAttribute('href')).toBe('/commits/a1b2c3d');
});
