import { useQuery } from '@tanstack/react-query';
import { can } from '../shared/api/permissions';
import { meQuery } from '../shared/api/queries/session';
import { PHONE, useMediaQuery } from '../shared/lib/useMediaQuery';
import type { IconName } from '../shared/ui/Icon';

export type Page = {
  to: string;
  label: string;
  icon: IconName;
  /** Follows `g` on the keyboard. */
  key: string;
  /** Other pages that belong there. */
  also?: readonly string[];
  /** Whether a phone has it in the tab bar; the other pages are in the account menu there. */
  tab?: boolean;
  permission?: string;
  /** Whether a new group begins with it. */
  divider?: boolean;
};

/** Pages of the main navigation. */
export const PAGES: readonly Page[] = [
  { to: '/', label: 'Overview', icon: 'overview', key: 'o', tab: true },
  { to: '/agents', label: 'Agents', icon: 'agents', key: 'a', also: ['/install'], tab: true },
  {
    to: '/fleets',
    label: 'Fleets',
    icon: 'fleets',
    key: 'f',
    also: ['/connections', '/status'],
    tab: true,
  },
  { to: '/volume', label: 'Volume', icon: 'send', key: 'v' },
  { to: '/blueprints', label: 'Blueprints', icon: 'file', key: 'b', also: ['/catalogue'] },
  { to: '/policies', label: 'Policies', icon: 'checkCircle', key: 'p', also: ['/windows'] },
  { to: '/commits', label: 'Commits', icon: 'commit', key: 'c', tab: true, divider: true },
  { to: '/rollouts', label: 'Rollouts', icon: 'rollouts', key: 'r', tab: true },
  { to: '/gitops', label: 'GitOps', icon: 'git', key: 'g', tab: true },
  { to: '/releases', label: 'Releases', icon: 'releases', key: 'l', also: ['/artifacts'] },
  {
    to: '/audit',
    label: 'Audit log',
    icon: 'search',
    key: 'u',
    permission: 'audit:read',
    divider: true,
  },
  { to: '/tokens', label: 'Tokens', icon: 'lock', key: 't', permission: 'tokens:manage' },
  { to: '/system', label: 'System', icon: 'plug', key: 's' },
];

/** The pages that the user may open, by where this screen lists them. */
export function usePages(): { rail: Page[]; menu: Page[] } {
  const me = useQuery(meQuery).data;
  const phone = useMediaQuery(PHONE);
  const pages = PAGES.filter(({ permission }) => !permission || can(me, permission));
  return {
    rail: pages.filter((page) => !phone || page.tab),
    menu: pages.filter((page) => phone && !page.tab),
  };
}

/** Whether an address is the page, or below it. */
export function isWithin(pathname: string, page: string): boolean {
  return pathname === page || (page !== '/' && pathname.startsWith(`${page}/`));
}
