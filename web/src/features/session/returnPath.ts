import { useEffect } from 'react';
import { safeReturnPath } from '../../shared/lib/base';

const KEY = 'myriarch.return';

/** Where to go after signing in. A refused sign-in comes back without it, so the tab remembers. */
export function useReturnPath(search: URLSearchParams): string {
  const path = safeReturnPath(search.get('return') ?? (search.has('error') ? remembered() : null));
  useEffect(() => {
    try {
      sessionStorage.setItem(KEY, path);
    } catch {
      // Without storage, a second attempt leads to the overview.
    }
  }, [path]);
  return path;
}

function remembered(): string | null {
  try {
    return sessionStorage.getItem(KEY);
  } catch {
    return null;
  }
}
