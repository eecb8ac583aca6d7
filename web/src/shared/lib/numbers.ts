const formatter = new Intl.NumberFormat('en');

/** A count for people: `1,363`. */
export function countText(value: number): string {
  return formatter.format(value);
}

/** `1 agent`, `12 agents`. */
export function plural(count: number, one: string, many = `${one}s`): string {
  return `${countText(count)} ${count === 1 ? one : many}`;
}

/** Share of a whole for people; never 0 % or 100 % unless that is exact. */
export function percentText(part: number, whole: number): string {
  if (whole === 0 || part === 0) return '0 %';
  if (part === whole) return '100 %';
  return `${Math.min(99, Math.max(1, Math.round((part / whole) * 100)))} %`;
}

/** `a`, `a and b`, `a, b and c`. */
export function listText(names: readonly string[]): string {
  const last = names.at(-1) ?? '';
  return names.length < 2 ? last : `${names.slice(0, -1).join(', ')} and ${last}`;
}

/** `web-1, web-2 and 3 more`. */
export function hostsText({ hosts, agents }: { hosts: readonly string[]; agents: number }): string {
  if (hosts.length === 0) return plural(agents, 'agent');
  return hosts.join(', ') + (agents > hosts.length ? ` and ${agents - hosts.length} more` : '');
}
