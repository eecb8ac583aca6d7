/** The attributes on which `display` depends in jsdom's default style sheet. */
const ATTRIBUTES = ['hidden', 'open', 'type'];

/**
 * Caches `getComputedStyle` by kind of element. A query by role reads `display` and `visibility` of
 * most elements, and jsdom matches its whole default style sheet again after each DOM change. Only
 * these two properties are in the result.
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
    const style = cache.get(key) ?? snapshot(compute(element));
    cache.set(key, style);
    return style;
  };
}

/** A computed style is live: it changes with its element. */
function snapshot({ display, visibility }: CSSStyleDeclaration): CSSStyleDeclaration {
  return Object.assign(document.createElement('div').style, { display, visibility });
}

function hasAuthorStyle(element: Element): boolean {
  for (let each: Element | null = element; each; each = each.parentElement) {
    if (/display|visibility/.test(each.getAttribute('style') ?? '')) return true;
  }
  return document.styleSheets.length > 0;
}
