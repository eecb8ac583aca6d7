/** The attributes on which `display` depends in jsdom's default style sheet. */
const ATTRIBUTES = ['hidden', 'open', 'type'];

/**
 * Caches `getComputedStyle` by kind of element. A query by role reads `display` and `visibility` of
 * most elements, and jsdom matches its whole default style sheet again after each DOM change. Only
 * these two properties are reliable in the result.
 */
export function cacheComputedStyle(compute: typeof getComputedStyle): typeof getComputedStyle {
  const cache = new Map<string, CSSStyleDeclaration>();
  return (element, pseudoElement) => {
    if (pseudoElement || hasAuthorStyle(element)) return compute(element, pseudoElement);
    const key = JSON.stringify([
      element.parentElement?.localName,
      element.localName,
      ...ATTRIBUTES.map((name) => element.getAttribute(name)),
    ]);
    const style = cache.get(key) ?? compute(element);
    cache.set(key, style);
    return style;
  };
}

function hasAuthorStyle(element: Element): boolean {
  for (let each: Element | null = element; each; each = each.parentElement) {
    if (/display|visibility/.test(each.getAttribute('style') ?? '')) return true;
  }
  return document.styleSheets.length > 0;
}
