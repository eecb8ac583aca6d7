import { forgeLink } from '../lib/gitops';
import styles from './FileLink.module.css';
import { Icon } from './Icon';

/**
 * `file:line`, with a link to the forge where that is known.
 * @param template the `fileUrl` of the state of the repository
 */
export function FileLink({
  template,
  revision,
  file,
  line,
}: {
  template: string | undefined;
  revision: string | undefined;
  file: string;
  line: number;
}) {
  // The server also leaves out a file that the user may not see.
  if (file === '') return null;
  const text = line > 0 ? `${file}:${line}` : file;
  const link = forgeLink(template, revision, file, line);
  if (!link) return <code className={styles.file}>{text}</code>;
  return (
    <a href={link} target="_blank" rel="noreferrer" className={styles.link}>
      <code className={styles.file}>{text}</code>
      <Icon name="external" size={12} />
      <span className="visually-hidden">opens your Git host</span>
    </a>
  );
}
