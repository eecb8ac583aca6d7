import { useEffect } from 'react';
import { announceSignIn } from '../../shared/api/session';
import { BrandMark } from '../../shared/ui/Brand';
import styles from './LoginPage.module.css';

/** Where a sign-in ends that began over another page, which waits in its own tab. */
export function SignedInPage() {
  useEffect(() => {
    document.title = 'Signed in · myriarch';
    announceSignIn();
    window.close();
  }, []);
  return (
    <main className={styles.page}>
      <div className={styles.card}>
        <div className={styles.brand}>
          <BrandMark size={32} />
          <h1>You are signed in</h1>
        </div>
        <p>You can close this tab and return to your terminal.</p>
      </div>
    </main>
  );
}
