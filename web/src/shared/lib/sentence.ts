/** A text of the server as the beginning of a sentence; hashes and names of settings, components and hosts stay as they are. */
export function sentence(text: string): string {
  if (/^(\S+[._/]\S|[0-9a-f]{7}\b)/.test(text)) return text;
  return text.charAt(0).toUpperCase() + text.slice(1);
}
