import page from '../../../../docs/operate/runbooks.md?raw';

/** The documentation's runbooks: each is a title, a paragraph and numbered steps. */
export const runbooks = page
  .split(/^## /m)
  .slice(1)
  .map((section) => {
    const [head = '', ...steps] = section.split(/^\d+\. /m);
    const [title = '', ...intro] = head.split(/\r?\n/);
    return { title, intro: plain(intro.join(' ')), steps: steps.map(blocks) };
  });

/** A step's text and code blocks. Code keeps its lines, so that a comment hides no command. */
function blocks(step: string) {
  return step
    .split(/^ *```\w*\r?$/m)
    .map((part, index) => {
      const isCode = index % 2 === 1;
      return { isCode, text: isCode ? part.replace(/^ {3}/gm, '').trim() : plain(part) };
    })
    .filter(({ text }) => text !== '');
}

/** The server doesn't have the other pages, so a link becomes the name of its file. */
function plain(text: string): string {
  return text
    .replace(/\s+/g, ' ')
    .replace(/\[([^\]]+)]\(([^)#]*)[^)]*\)/g, (_, words, file) =>
      file ? `${words} (docs/operate/${file})` : words,
    )
    .replaceAll('docs/operate/../', 'docs/')
    .trim();
}
