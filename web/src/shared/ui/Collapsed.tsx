import { type ReactNode, useEffect, useState } from 'react';
import { useLocation } from 'react-router';
import styles from './Collapsed.module.css';

/**
 * Renders its panels only while open, because the graph measures its width when it mounts. An
 * address with a query, such as the link to a wave or a component, opens it.
 */
export function Collapsed({ summary, children }: { summary: string; children: ReactNode }) {
  const { search } = useLocation();
  const [open, setOpen] = useState(false);
  useEffect(() => {
    if (search !== '') setOpen(true);
  }, [search]);
  return (
    <details
      className={styles.collapsed}
      open={open}
      onToggle={(event) =>
        event.target === event.currentTarget && setOpen(event.currentTarget.open)
      }
    >
      <summary>{summary}</summary>
      {open && children}
    </details>
  );
}
