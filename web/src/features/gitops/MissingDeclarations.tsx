import type { GitopsPlan } from '../../shared/api/types';
import { CopyButton } from '../../shared/ui/CopyButton';

/** What a planned revision should still declare. */
export function MissingDeclarations({ plan }: { plan: GitopsPlan }) {
  return (
    <>
      {plan.missingFactors?.map(({ fleet, component, signal }) => (
        <p key={`${fleet} ${component} ${signal}`}>
          <code>{component}</code> may change the volume of {signal} in {fleet}, which can pause the
          rollout. Declare its effect with <code>myrctl add change</code>.
        </p>
      ))}
      {plan.missingDeclarations?.map(({ path, yaml }) => (
        <div key={path}>
          If this is intended, add <code>{path}</code>{' '}
          <CopyButton text={yaml} label={`Copy ${path}`} />
          <pre style={{ whiteSpace: 'pre-wrap' }}>{yaml}</pre>
        </div>
      ))}
    </>
  );
}
