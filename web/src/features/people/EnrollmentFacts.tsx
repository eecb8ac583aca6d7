import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { enrollmentTokensQuery } from '../../shared/api/queries/tokens';
import type { EnrollmentToken } from '../../shared/api/types';
import { plural } from '../../shared/lib/numbers';
import styles from './EnrollmentFacts.module.css';

/** Which hosts depend on an enrollment token, and what it gives them. */
export function EnrollmentFacts({ token }: { token: EnrollmentToken }) {
  const successor = useQuery(enrollmentTokensQuery).data?.items.find(
    (each) => each.id === token.successor,
  );
  const facts = [
    token.awaitsAdmission ? 'awaits admission' : '',
    token.creatorRevoked ? 'created with a revoked API token' : '',
    token.hostCredentials ? plural(token.hostCredentials, 'host credential') : '',
    token.fleet ? `limited to the fleet ${token.fleet}` : '',
    token.successor ? `successor: ${successor?.name ?? token.successor}` : '',
    ...Object.entries(token.labels).map(([key, value]) => `${key}=${value}`),
  ];
  return (
    <>
      <Link
        className={styles.link}
        to={`/agents?${new URLSearchParams({ q: `enrollmenttoken=${token.id}` })}`}
      >
        {plural(token.agents, 'agent')}
        {token.successor && ' still on it'}
      </Link>
      {facts.map((fact) => fact && `, ${fact}`).join('')}
    </>
  );
}
