/** A worker whose runs never end. It leaves a file when the first one begins. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

export default function endless() {
  writeFileSync(join(process.env.PEERSCOPE_TEST_FOLDER ?? '', 'begun'), '');
  for (;;);
}
