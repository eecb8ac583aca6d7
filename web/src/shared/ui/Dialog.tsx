import { type ReactNode, useEffect, useId, useRef } from 'react';
import { classNames } from '../lib/classNames';
import { IconButton } from './Button';
import styles from './Dialog.module.css';

/** A modal dialog on the native element, which keeps the focus inside and closes on Escape. */
export function Dialog({
  title,
  open,
  onClose,
  wide = false,
  children,
}: {
  title: string;
  open: boolean;
  onClose: () => void;
  /** For content with long lines, or in two columns. */
  wide?: boolean | 'columns';
  children: ReactNode;
}) {
  const id = useId();
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    if (open && !dialog.current?.open) dialog.current?.showModal();
    if (!open && dialog.current?.open) dialog.current.close();
  }, [open]);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape closes a dialog by itself; this is the backdrop
    <dialog
      ref={dialog}
      aria-labelledby={id}
      className={classNames(
        styles.dialog,
        wide === 'columns' ? styles.columns : wide && styles.wide,
      )}
      // React also delivers the event of a dialog inside this one.
      onClose={(event) => event.target === dialog.current && onClose()}
      onClick={(event) => {
        if (event.target === dialog.current) onClose();
      }}
    >
      <div className={styles.inner}>
        <div className={styles.header}>
          <h2 id={id}>{title}</h2>
          <IconButton icon="cross" label="Close" onClick={onClose} />
        </div>
        <div className={styles.body}>{open && children}</div>
      </div>
    </dialog>
  );
}
