const UNITS = [
  [1e9, 'G'],
  [1e6, 'M'],
  [1e3, 'k'],
] as const;

/** At most three digits: `0.4`, `12`, `1.2k`. A small rate is never shown as zero. */
export function amountText(value: number): string {
  if (value > 0 && value < 0.05) return '<0.1';
  const [size, suffix] = UNITS.find(([each]) => value >= each * 0.9995) ?? [1, ''];
  const scaled = value / size;
  return `${Number(scaled.toFixed(scaled < 9.95 ? 1 : 0))}${suffix}`;
}

export function rateText(perSecond: number): string {
  return `${amountText(perSecond)}/s`;
}

const ITEMS = new Map([
  ['logs', 'log records'],
  ['metrics', 'data points'],
  ['traces', 'spans'],
  ['profiles', 'samples'],
]);

/** What the rates of a signal count. */
export function itemsOf(signal: string): string {
  return ITEMS.get(signal) ?? 'items';
}
