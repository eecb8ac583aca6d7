import { serverUrl } from '../../shared/lib/base';

/** A component that ships with the server. */
export type Notice = { name: string; licence: string };

const HEAD = /^={20,}\n(.+) \(([^()\n]+)\)$/gm;

/** The components in the notices, each with the name of its licence. */
export function noticesOf(text: string): Notice[] {
  return [...text.matchAll(HEAD)].map(([, name = '', licence = '']) => ({ name, licence }));
}

export const noticesQuery = {
  queryKey: ['licences'],
  queryFn: async ({ signal }: { signal: AbortSignal }) => {
    const response = await fetch(serverUrl('licenses'), { signal });
    if (!response.ok) throw new Error(`couldn't load the licences (HTTP ${response.status})`);
    return noticesOf(await response.text());
  },
  staleTime: Number.POSITIVE_INFINITY,
};
