import type { BlueprintParameter } from '../../shared/api/types';

/** What a parameter accepts besides its type, in words. */
export function limitsOf(parameter: BlueprintParameter): string {
  const { allowed, min, max, pattern } = parameter;
  return [
    allowed.length > 0 && `one of ${allowed.join(', ')}`,
    min !== undefined && max !== undefined && `${min} to ${max}`,
    min !== undefined && max === undefined && `at least ${min}`,
    min === undefined && max !== undefined && `at most ${max}`,
    pattern && `matching ${pattern}`,
  ]
    .filter(Boolean)
    .join(', ');
}

const PAIR = /^\s*["']?([^\s"'=:][^"'=:]*?)["']?\s*[=:]\s*(.*?)\s*,?\s*$/;

/** What somebody pastes: a line `key=value` or `key: value` for each, or a JSON object. */
export function pairsOf(text: string): Record<string, string> {
  try {
    const json: unknown = JSON.parse(text);
    if (typeof json === 'object' && json !== null && !Array.isArray(json)) {
      return Object.fromEntries(
        Object.entries(json).map(([key, value]) => [
          key,
          typeof value === 'string' ? value : JSON.stringify(value),
        ]),
      );
    }
  } catch {
    // lines, then
  }
  const pairs: Record<string, string> = {};
  for (const line of text.split('\n')) {
    const [, key, value = ''] = PAIR.exec(line) ?? [];
    if (key) pairs[key] = value.replace(/^(["'])(.*)\1$/, '$2');
  }
  return pairs;
}

/** Values of parameters with their types; what is no value of its type is for the server to refuse. */
export function valuesOf(
  text: string,
  parameters: readonly BlueprintParameter[],
): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(pairsOf(text)).map(([name, value]) => {
      const type = parameters.find((each) => each.name === name)?.type ?? 'string';
      if (type === 'string' || type === 'duration') return [name, value];
      try {
        return [name, JSON.parse(value) as unknown];
      } catch {
        return [name, value];
      }
    }),
  );
}
