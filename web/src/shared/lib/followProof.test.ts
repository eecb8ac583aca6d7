import { describe, expect, it } from 'vitest';
import { compareConfigs } from './configDiff';
import type { Proof } from './followProof';

const OFFER = `d: {}
e:
  headers:
    api-key: secret
  include: [./a.log, b.log]
  port: 1
  size: 1kb
`;
const REPORT = `d:
  verbosity: basic
e:
  headers:
    - name: api-key
      value: '[REDACTED]'
  include: [a.log, b.log]
  port: 2
  size: 1000
`;

function markedLines(proof: Proof) {
  const comparison = compareConfigs(OFFER, REPORT, proof);
  const offered = new Set(comparison?.left.map((line) => line.as));
  return comparison?.right
    .filter((line) => !line.extra && !offered.has(line.as))
    .map((line) => line.text.trim());
}

describe("the comparison with the server's result", () => {
  it('marks only the values that the server lists', () => {
    const differences = [{ path: 'e.port', offered: '1', reported: '2' }];
    expect(markedLines({ result: 'differs', differences, leftOut: [] })).toEqual(['port: 2']);
  });

  it('marks nothing that the server accepted or could not decide', () => {
    expect(markedLines({ result: 'verified', differences: [], leftOut: [] })).toEqual([]);
    expect(markedLines({ result: 'unknown', reason: 'x', differences: [], leftOut: [] })).toEqual(
      [],
    );
  });

  it('compares on its own until the server has compared', () => {
    expect(markedLines({ result: 'unknown', differences: [], leftOut: [] })).toContain('port: 2');
  });
});
