import type { ChannelInfo, SystemInfo } from '../../shared/api/types';
import { relativeText } from '../../shared/lib/time';
import type { Item } from './attention';

/** As in the alert MyriarchCertificateExpiring. */
const WEEK = 7 * 24 * 3_600_000;

export function certificateItems(expiresAt: string | undefined, now: number): Item[] {
  const end = expiresAt ? Date.parse(expiresAt) : Number.POSITIVE_INFINITY;
  if (end - now > WEEK) return [];
  return [
    {
      id: 'certificate',
      tone: end > now ? 'attention' : 'failed',
      text: `The server certificate ${end > now ? 'expires' : 'expired'} ${relativeText(end, now)}`,
      details: "Agents can't reconnect to a server with an expired certificate.",
      runbook: 'certificate',
      to: '/system',
      link: 'Open System',
    },
  ];
}

/** Without it, the backup's data could read as "All clear". */
export function restoreItems({ restoreHold }: SystemInfo['readOnly']): Item[] {
  if (!restoreHold) return [];
  return [
    {
      id: 'restore',
      tone: 'attention',
      text: 'Hosts get no change until the restored database is reviewed',
      to: '/runbooks/restore',
      link: 'Open runbook',
    },
  ];
}

/** A failing channel can't report its own failure. */
export function channelItems(channels: readonly Pick<ChannelInfo, 'name' | 'problem'>[]): Item[] {
  return channels.map(({ name, problem }) => ({
    id: `channel ${name}`,
    tone: 'failed',
    text: `Notifications to ${name} are failing`,
    details: problem,
    to: '/notifications',
    link: 'Open Notifications',
  }));
}
