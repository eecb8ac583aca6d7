import type { AuditEvent } from '../api/types';
import { shortRevision } from './gitops';
import { plural } from './numbers';
import { sentence } from './sentence';

/** Who, what and to what, for one line: `before`, the thing with its page, `after`. */
export type AuditSentence = {
  who: string;
  before: string;
  thing?: { text: string; to?: string };
  after: string;
  /** What the person said why. */
  reason?: string;
  /** Why it was not done. */
  refusal?: string;
};

/** What was done, what was tried, and whether a thing follows. */
type Words = [done: string, tried: string, thing?: string];

export const WORDS: Record<string, Words> = {
  'auth.login': ['signed in', 'sign in'],
  'auth.logout': ['signed out', 'sign out'],
  'user.update': ['changed the account of', 'change the account of', 'a user'],
  'session.end': ['ended sessions of', 'end a session of', 'a user'],
  'api_token.create': ['created the API token', 'create an API token', ''],
  'api_token.revoke': ['revoked the API token', 'revoke the API token', 'of a user'],
  'enrollment_token.create': ['created the enrollment token', 'create an enrollment token', ''],
  'enrollment_token.update': ['changed the enrollment token', 'change the enrollment token', ''],
  'host_credential.admit': ['admitted the credential', 'admit a refused host', ''],
  'host_credential.issue': ['obtained the host credential', 'obtain a host credential', ''],
  'host_credential.revoke': ['revoked the host credential', 'revoke the host credential', ''],
  'host_credential.expire': ['expired the host credential', 'expire the host credential', ''],
  'host_credential.confirm': ['confirmed the host credential', 'confirm a host credential', ''],
  'enrollment_token.revoke': ['revoked the enrollment token', 'revoke the enrollment token', ''],
  'gitops.apply': ['accepted revision', 'accept revision', ''],
  'gitops.sync': ['requested a Git sync', 'request a Git sync'],
  'gitops.confirm': ['confirmed a revision', 'confirm a revision'],
  'rollout.create': ['started a rollout of', 'start a rollout of', 'a fleet'],
  'rollout.pause': ['paused the rollout of', 'pause the rollout of', 'a fleet'],
  'rollout.resume': ['resumed the rollout of', 'resume the rollout of', 'a fleet'],
  'rollout.abort': ['aborted the rollout of', 'abort the rollout of', 'a fleet'],
  'rollout.approve': ['approved a wave of', 'approve a wave of', 'a fleet'],
  'rollout.rollback': ['rolled back', 'roll back', 'a rollout'],
  'rollout.retry_failed': ['retried the failed agents of', 'retry the failed agents of', 'a fleet'],
  'rollout.override_freeze': ['overrode the freeze for', 'override the freeze for', 'a fleet'],
  'rollout.override_backlog': ['overrode the backlog for', 'override the backlog for', 'a fleet'],
  'rollout.accept_finding': ['accepted a finding in', 'accept a finding in', 'a fleet'],
  'rollout.accept_volume_drop': ['accepted a volume drop in', 'accept a volume drop in', 'a fleet'],
  'rollout.check': [
    'recorded a passed check for the rollout of',
    'pass a check for the rollout of',
    'a fleet',
  ],
  'rollout.change_request.opened': [
    'opened a merge request for the rollout of',
    'open a merge request for the rollout of',
    'a fleet',
  ],
  'rollout.change_request.merged': [
    'recorded a merge for the rollout of',
    'record a merge for the rollout of',
    'a fleet',
  ],
  'rollout.change_request.closed': [
    'recorded a closed merge request for the rollout of',
    'record a closed merge request for the rollout of',
    'a fleet',
  ],
  'fleet.connection.change': ['changed the connection of', 'change the connection of', 'a fleet'],
  'fleet.connection.clear': ['cleared the connection request of', 'clear the request of', ''],
  'fleet.accept': ['accepted a failure of', 'accept a failure of', 'a fleet'],
  'fleet.approve_moves': ['approved agent moves from', 'approve agent moves from', 'a fleet'],
  'fleet.revert': ['undid changes in', 'undo changes in', 'a fleet'],
  'fleet.promote': ['promoted a revision to', 'promote a revision to', 'a fleet'],
  'fleet.skip_soak': ['skipped the soak for', 'skip the soak for', 'a fleet'],
  'fleet.unpin': ['unpinned', 'unpin', 'a fleet'],
  'fleet.restart': ['started a restart of', 'restart', 'a fleet'],
  'fleet.version.select': ['selected a version for', 'select a version for', 'a fleet'],
  'fleet.version.clear': ['cleared the selected version of', 'clear the selected version of', ''],
  'fleet.version.superseded': ['replaced the selected version of', 'replace the version of', ''],
  'fleet.version.invalidated': ['no longer allows the version of', 'reject the version of', ''],
  'fleet.version.removed': ['removed the selected version of', 'remove the version of', ''],
  'host_secret.download': ['downloaded host secrets', 'download host secrets'],
  'host_secret.change': ['changed the host secret', 'change the host secret', ''],
  'release.acknowledge': ['acknowledged', 'acknowledge', 'a release'],
  'release.refresh': ['checked for new releases', 'check for new releases'],
  'artifact.prefetch': ['prefetched a version', 'prefetch a version'],
  'artifact.delete': ['deleted the file', 'delete the file', ''],
  'notification.test': ['tested the channel', 'test the channel', ''],
  'saved_filter.create': ['saved a filter', 'save a filter'],
  'saved_filter.delete': ['deleted a saved filter', 'delete a saved filter'],
  'system.require_admission': ['required admission after a restore', 'require admission'],
  'system.review_restore': ['reviewed a restored backup', 'review a restored backup'],
  'system.drop_old_offers': ['dropped the offers of a backup', 'drop the offers of a backup'],
  'system.read_only': ['stopped or allowed all changes', 'stop or allow all changes'],
  'audit.continue': ['resumed the audit log; earlier entries may be missing', 'continue', ''],
  'signing_key.rotate': ['rotated the evidence signing key', 'rotate the signing key', ''],
  'agent.restart': ['restarted', 'restart', 'an agent'],
  'agent.resync': ['requested a resync of', 'request a resync of', 'an agent'],
  'agent.reenroll': ['allowed re-enrollment of', 'allow re-enrollment of', 'an agent'],
  'agent.decommission': ['decommissioned', 'decommission', 'a host'],
  'agent.revoke': ['revoked', 'revoke', 'an agent'],
  'agent.limit': ['changed the fleet limit of', 'change the fleet limit of', 'an agent'],
  'agent.delete': ['deleted', 'delete', 'an agent'],
  'agent.rebind': ['moved to this token:', 'move to this token:', 'an agent'],
  'agent.identity_conflict': ['connected as', 'connect as', 'an agent'],
  'agent.bridge_held_back': ['changed', 'change', 'an OpAMP Bridge'],
  'temporary_change.start': [
    'started a tap or debug log on',
    'start a tap or debug log on',
    'an agent',
  ],
  'temporary_change.finish': [
    'finished a tap or debug log on',
    'finish a tap or debug log on',
    'an agent',
  ],
  'temporary_change.end': ['ended a tap or debug log on', 'end a tap or debug log on', 'an agent'],
  'api.refused': ['called', 'call', ''],
};

function text(event: AuditEvent, key: string): string {
  const value = event.details?.[key];
  return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
}

/** The parts of an id that people recognise; names are left as they are. */
function shortId(id: string): string {
  return /^[0-9a-f-]{36,64}$/.test(id) ? id.slice(0, id.includes('-') ? 8 : 7) : id;
}

/** Agents and rollouts that are gone have no name any more, and no page. */
function pageOf({ targetType, targetId = '', targetName }: AuditEvent): string | undefined {
  const id = encodeURIComponent(targetId);
  switch (targetId && targetType) {
    case 'agent':
      return targetName && `/agents/${id}`;
    case 'fleet':
      return `/fleets/${id}`;
    case 'rollout':
      return targetName && `/rollouts/${id}`;
    case 'release':
      return `/releases/${targetId.split(' ').map(encodeURIComponent).join('/')}`;
    default:
      return undefined;
  }
}

/** "listApiTokens", an operation of the API, as people say it. */
function askedFor(operation: string): string {
  const words = operation.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return words.replace(/^get /, 'read ').replace(' api ', ' API ');
}

function wordsOf(event: AuditEvent): Words {
  if (event.action === 'api.refused' && event.targetId) {
    const words = askedFor(event.targetId);
    return [`asked to ${words}`, words];
  }
  const wave = text(event, 'wave');
  if (event.action === 'rollout.approve' && wave) {
    const number = text(event, 'waveNumber');
    const label = number ? `${number} ("${wave}")` : `"${wave}"`;
    return [`approved wave ${label} for`, `approve wave ${label} for`, 'a fleet'];
  }
  if (event.action === 'system.read_only' && event.result === 'success') {
    const enabled = event.details?.enabled === true;
    return [enabled ? 'stopped all changes' : 'allowed changes again', ''];
  }
  return WORDS[event.action] ?? [`did ${event.action}:`, `do ${event.action}:`, ''];
}

/** What a new rollout delivers, which tells it from the fleet's other rollouts. */
function deliveryOf(event: AuditEvent): string {
  const to = text(event, 'toRef');
  if (event.action !== 'rollout.create' || !to) return '';
  const kind = text(event, 'kind') || 'config';
  const what = kind === 'config' ? `revision ${shortRevision(to)}` : `${kind} ${to}`;
  return `: ${what} for ${plural(Number(text(event, 'targets')), 'agent')}`;
}

/** A restart is recorded twice: as the request, and as the rollout that it creates. */
export function withoutRestartRollouts(events: readonly AuditEvent[]): AuditEvent[] {
  const restarts = new Set(
    events.filter((each) => each.action === 'fleet.restart').map((each) => text(each, 'rollout')),
  );
  return events.filter(
    (each) => each.action !== 'rollout.create' || !each.targetId || !restarts.has(each.targetId),
  );
}

/** An entry as one would tell it: "Ada approved wave 2 of edge-eu", with the reason behind it. */
export function auditSentence(event: AuditEvent): AuditSentence {
  const [done, tried, thing] = wordsOf(event);
  const refused = event.result === 'failure';
  const said = text(event, 'name') || text(event, 'hostname');
  const name = event.targetName ?? (said || shortId(event.targetId ?? ''));
  const to = pageOf(event);
  const reason = text(event, 'reason');
  const refusal = text(event, 'error') || reason;
  const version = event.action === 'fleet.version.select' && text(event, 'version');
  return {
    who: WHO[event.actorType] ?? event.actorName,
    before: refused ? `tried to ${tried}` : done,
    ...(thing !== undefined && { thing: { text: name || thing, ...(to && { to }) } }),
    after: version ? `: ${version}` : deliveryOf(event),
    ...(refused ? { refusal: refusal ? sentence(refusal) : 'Denied.' } : reason && { reason }),
  };
}

const WHO: Record<string, string> = { system: 'myriarch', gitops: 'Git', anonymous: 'Someone' };

/** Beginnings of actions, as people look for them. */
export const ACTION_GROUPS: readonly { value: string; label: string }[] = [
  { value: '', label: 'Everything' },
  { value: 'rollout.*', label: 'Rollouts' },
  { value: 'agent.*', label: 'Agents' },
  { value: 'fleet.*', label: 'Fleet versions' },
  { value: 'gitops.*', label: 'Git' },
  { value: 'auth.*', label: 'Sign-ins' },
  { value: 'user.*', label: 'Accounts' },
  { value: 'api_token.*', label: 'API tokens' },
  { value: 'enrollment_token.*', label: 'Enrollment tokens' },
  { value: 'host_credential.*', label: 'Host credentials' },
  { value: 'host_secret.*', label: 'Host secrets' },
  { value: 'api.refused', label: 'Denied reads' },
];
