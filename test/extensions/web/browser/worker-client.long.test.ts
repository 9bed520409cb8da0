import { afterAll, expect, it } from 'vitest';
import { executablePath } from '../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { closeTabs, newTab, open, sharedBrowser, soon, writtenFromText } from '../../support/browser.ts';

const folder = temporaryFolder();
afterAll(closeTabs);

/** Each frame takes longer than the worker needs for the next one. The page presses Pause during the tenth. */
const NOTE_FRAMES = `{
  const { set } = Object.getOwnPropertyDescriptor(Worker.prototype, 'onmessage');
  let played = 0;
  window.afterPause = [];
  Object.defineProperty(Worker.prototype, 'onmessage', {
    set(receive) {
      set.call(this, (event) => {
        receive(event);
        const { frame } = event.data.update ?? {};
        if (frame === undefined) return;
        if (played >= 10 && window.afterPause.length < 3) window.afterPause.push(frame.playing ? 'playing' : 'paused');
        if (!frame.playing) return;
        for (const end = performance.now() + 150; performance.now() < end; );
        if (++played === 10) document.body.dispatchEvent(new KeyboardEvent('keydown', { key: ' ', bubbles: true }));
      });
    },
  });
}`;

it.skipIf(executablePath === undefined)(
  'with a processor that is six times slower, Pause takes effect within three frames',
  async () => {
    const tab = await newTab(await sharedBrowser());
    const { page } = tab;
    await page.addInitScript(NOTE_FRAMES);
    await open(tab, await writtenFromText('system: chord\nnodes: 4\nduration: 10m\n', folder));
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Emulation.setCPUThrottlingRate', { rate: 6 });
    await page.keyboard.press('Space');
    const readFrames = () => page.evaluate<string[]>('window.afterPause');
    await soon(async () => expect((await readFrames()).join()).toMatch(/paused|playing,playing,playing/));
    expect(await readFrames()).toContain('paused');
  },
  120_000,
);
