// Changes the fleets in the folder REPOSITORY, which the server reads.
import assert from 'node:assert/strict';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** @param {string} from @param {string} to */
export function commit(from, to) {
  const file = join(process.env.REPOSITORY ?? '', 'fleets/fleets.yaml');
  const text = readFileSync(file, 'utf8');
  assert.ok(text.includes(from), `${from} is in the repository`);
  writeFileSync(`${file}.part`, text.replaceAll(from, to));
  renameSync(`${file}.part`, file);
}
