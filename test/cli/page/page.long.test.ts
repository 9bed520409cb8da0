import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeCourse } from '../../support/cli/small-course.ts';
import { answerTo } from '../sessions.ts';
import { copiedFolder } from '../transcript.ts';

const env = copiedFolder({
  'few.yaml':
    'system: greeters\nnodes: 2\nduration: 3s\nfaults: [{ at: 1s, crash: greeter-1 }]\nexpect: [{ all are up: always }]\n',
});
const textOf = (name: string) => readFileSync(join(env.INIT_CWD, name), 'utf8');

test('the page of a lesson opens at its first stop, and a page needs a folder', async () => {
  await writeCourse(env.INIT_CWD);
  const said = await answerTo('page lessons/first.recording --out first.html', { env });
  expect(said).toBe(
    `! first.html: ${(textOf('first.html').length / 1e6).toFixed(1)} MB; open it in a browser\n[exit 0]`,
  );
  expect(JSON.parse(/ id="run">(.*?)<\/script>/.exec(textOf('first.html'))?.[1] ?? '').event).toBeNull();
  expect(await answerTo('page lessons/first.recording --out a.html --set nodes=3', { env })).toContain(
    'is a recording',
  );
  expect(await answerTo('page few.yaml --out none/a.html', { env })).toBe(
    '! none/a.html: the page cannot be written: there is no such directory\n[exit 2]',
  );
});
