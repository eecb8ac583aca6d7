import type { AgentDetail } from '../api/types';
import type { YamlNode } from './yaml';

export type Proof = AgentDetail['proof'];

/** `means` is the offered text of a value that the collector reports in another spelling. */
export type ReportNode = YamlNode & { means?: string };

/** The server lists no more differences than this, and cuts a path at this length. */
const MAX_LISTED = 50;
const MAX_PATH = 200;

/**
 * The report with the server's result applied: values that the server does not list as different
 * mean what was offered, and a list of `{name, value}` is a map where the offer has one.
 */
export function followProof(offer: YamlNode, report: YamlNode, proof: Proof): ReportNode {
  if (proof.result === 'unknown' && !proof.reason) return report;
  if (proof.differences.length >= MAX_LISTED) return report;
  const different = new Set(proof.differences.map(({ path }) => path));
  const accepted = (path: string) => path.length <= MAX_PATH && !different.has(path);

  const follow = (own: YamlNode | undefined, other: YamlNode, keys: string[]): ReportNode => {
    if (own === undefined || !accepted(keys.join('.'))) return other;
    // The collector fills an empty component with its defaults.
    if (own.kind === 'map' && own.entries.length === 0) return { ...other, means: '{}' };
    if (own.kind === 'scalar' && own.text === 'null') return { ...other, means: own.text };
    if (own.kind === 'scalar' && other.kind === 'scalar') return { ...other, means: own.text };
    if (own.kind === 'list' && other.kind === 'list') {
      const partners = pairItems(own.items, other.items);
      const items = other.items.map((item, index) =>
        follow(partners[index], item, [...keys, nameOf(item) ?? String(index)]),
      );
      return { ...other, items };
    }
    const entries = entriesOf(other);
    if (own.kind !== 'map' || entries === undefined) return other;
    const offered = new Map(own.entries);
    return {
      kind: 'map',
      entries: entries.map(([key, child]) => [
        key,
        follow(offered.get(key), child, [...keys, key]),
      ]),
    };
  };
  return follow(offer, report, []);
}

/** For each reported item the offered one: equal scalars first, the others in their order. */
function pairItems(
  offered: readonly YamlNode[],
  reported: readonly YamlNode[],
): (YamlNode | undefined)[] {
  const texts = (items: readonly YamlNode[]) =>
    new Set(items.flatMap((item) => (item.kind === 'scalar' ? [item.text] : [])));
  const [own, other] = [texts(offered), texts(reported)];
  const rest = offered.filter((item) => item.kind !== 'scalar' || !other.has(item.text)).values();
  return reported.map((item) =>
    item.kind === 'scalar' && own.has(item.text) ? item : rest.next().value,
  );
}

function field(node: YamlNode, key: string): YamlNode | undefined {
  return node.kind === 'map' ? node.entries.find(([each]) => each === key)?.[1] : undefined;
}

/** The name of a `{name, value}` pair. */
function nameOf(node: YamlNode): string | undefined {
  const name = field(node, 'name');
  return name?.kind === 'scalar' && field(node, 'value') ? name.text : undefined;
}

function entriesOf(node: YamlNode): readonly (readonly [string, YamlNode])[] | undefined {
  if (node.kind !== 'list') return node.kind === 'map' ? node.entries : undefined;
  const entries = node.items.flatMap((item) => {
    const [name, value] = [nameOf(item), field(item, 'value')];
    return name !== undefined && value ? [[name, value] as const] : [];
  });
  return entries.length === node.items.length ? entries : undefined;
}
