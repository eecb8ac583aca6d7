import type { UseQueryResult } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { asApiError } from '../api/problem';
import { NotPermitted } from './EmptyState';
import { ErrorNotice } from './ErrorNotice';
import { Icon } from './Icon';
import styles from './QueryState.module.css';

/**
 * The states of a query: its skeleton, its error, or its data. Data that could not be read again
 * stays, with a line that says so; when the server is away, the banner of the page says it.
 */
export function QueryState<T>({
  query,
  what,
  skeleton,
  children,
}: {
  query: UseQueryResult<T, Error>;
  /** For the sentence "You don't have access to …". */
  what: string;
  skeleton: ReactNode;
  children: (data: T) => ReactNode;
}) {
  if (query.data !== undefined) {
    return (
      <>
        {query.isError && asApiError(query.error).code !== 'network' && (
          <p className={styles.stale} role="status">
            <Icon name="warning" size={14} />
            Couldn't refresh ({asApiError(query.error).message}). Showing older data.{' '}
            <button type="button" onClick={() => void query.refetch()}>
              Try again
            </button>
          </p>
        )}
        {children(query.data)}
      </>
    );
  }
  if (query.isError) {
    const error = asApiError(query.error);
    if (error.status === 403) return <NotPermitted what={what} />;
    return <ErrorNotice error={error} onRetry={() => void query.refetch()} />;
  }
  return (
    <div className={styles.skeleton} aria-busy="true">
      <span className="visually-hidden">Loading {what}</span>
      <div aria-hidden="true">{skeleton}</div>
    </div>
  );
}

/** Grey bars in the place of text. */
export function Skeleton({ lines = 3, height }: { lines?: number; height?: number }) {
  if (height !== undefined) return <div className={styles.block} style={{ height }} />;
  return (
    <div className={styles.lines}>
      {Array.from({ length: lines }, (_, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the bars have no identity
        <div key={index} className={styles.line} />
      ))}
    </div>
  );
}
