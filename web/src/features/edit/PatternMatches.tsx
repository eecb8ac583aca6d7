import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { countText, plural } from '../../shared/lib/numbers';
import { sentence } from '../../shared/lib/sentence';
import { post } from './client';
import styles from './Edit.module.css';
import { Refusal } from './Notice';
import { useKnownState } from './queries';
import type { Matches } from './types';

const TYPING_PAUSE_MILLIS = 150;

type MatchRequest = {
  pattern: string;
  field: string | undefined;
  step: string | undefined;
  /** For a pattern that the receiver applies to the lines of a file. */
  subject?: 'lines';
};

/** What a pattern matches in the loaded records. myrctl matches, because a browser lacks RE2. */
export function PatternMatches(request: MatchRequest) {
  const version = useKnownState()?.version;
  const { data, error, isPlaceholderData } = useQuery({
    queryKey: ['match', version, request],
    queryFn: async ({ signal }) => {
      await new Promise((resolve) => setTimeout(resolve, TYPING_PAUSE_MILLIS));
      signal.throwIfAborted();
      return post<Matches>('match', request);
    },
    placeholderData: keepPreviousData,
  });
  if (!data) return <Refusal error={error} />;
  return (
    <div className={styles.matches} aria-busy={isPlaceholderData}>
      <p role="status">{summary(data, placeOf(request))}</p>
      {'examples' in data && (
        <>
          {data.examples.map(({ before, match, after, groups }, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two records can be equal
            <div key={index}>
              <code>
                {before}
                <mark>{match}</mark>
                {after}
              </code>
              <p className={styles.groups}>
                {groups.map(({ name, value }) => (
                  <span key={name}>
                    <strong>{name}</strong> <code>{value}</code>
                  </span>
                ))}
              </p>
            </div>
          ))}
          {data.unmatched.map((text) => (
            <p key={text}>
              <strong>No match:</strong> <code>{text}</code>
            </p>
          ))}
        </>
      )}
    </div>
  );
}

/** A destination's `FIELD=PATTERN`, which sees the records after all steps. */
export function ConditionMatches({ condition }: { condition: string }) {
  const [, field, pattern] = /^([^=]+)=(.+)/.exec(condition) ?? [];
  return (
    pattern && (
      <PatternMatches pattern={pattern} field={field === '.' ? 'body' : field} step={undefined} />
    )
  );
}

/** Where myrctl takes the records from. A new step may get others, once it has its position. */
function placeOf({ step, field }: MatchRequest): string {
  if (step) return 'before this step';
  return !field || field === '.' ? 'before all steps' : 'after all steps';
}

function summary(result: Matches, place: string): string {
  if ('problem' in result) return sentence(result.problem);
  const { total, tested, matched } = result;
  if (total === 0) return `No loaded record has text in this field ${place}.`;
  const rest = tested < total ? ` ${countText(total - tested)} more were not tested.` : '';
  return `Matches ${countText(matched)} of ${plural(tested, 'record')} ${place}, without the other conditions.${rest}`;
}
