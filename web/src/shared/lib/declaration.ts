/** The first form is in findings that a release has stored. */
const DECLARATION = /; (?=if that is intended, |the matching declaration )/;

/** What a finding's text says has happened, and how Git can declare that as intended. */
export function splitDeclaration(findingText: string): {
  text: string;
  declaration: string | undefined;
} {
  const [text = '', declaration] = findingText.split(DECLARATION);
  return { text, declaration };
}
