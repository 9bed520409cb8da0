/** The timeline and the metrics over time: what they show, and what a click asks for. */

import { describe, expect, it } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { openBusyToy } from '../../../../support/ui/toy.ts';
import { Harness } from '../harness.ts';
import { stateOf } from '../states.ts';

const toy = stateOf(openBusyToy());
const page = { ...toy, about: { ...toy.about, durationUs: 100e6 } };
const act = '$act';

const marker = (seconds: number, kind: string, text: string, property: string | null = null) => ({
  us: seconds * 1e6,
  event: seconds * 10,
  kind,
  text,
  property,
});

const gauge = (name: string, values: number[], unit = '') => ({
  name,
  definition: { unit, description: `What ${name} is.` },
  values,
  value: values.at(-1) ?? Number.NaN,
  timesUs: values.map((_, index) => index * 20e6),
});

describe.skipIf(executablePath === undefined)('a part of the page', () => {
  const harness = new Harness();
  const timeline = (changes: object, outline: object | null) => ({
    page: { ...page, ...changes },
    outline: outline && { markers: [], wrong: [], repairs: [], gauges: [], ...outline },
    act,
    lookAhead: '=() => {}',
  });

  const TIMELINE = 'components/timeline Timeline';

  it('the timeline has faults with their names, times of recovery, and wrong answers', async () => {
    const markers = [
      marker(1, 'violated', 'before any fault', 'a'),
      { ...marker(10, 'fault', 'crash n1'), target: 'n1' },
      marker(11, 'violated', 'a', 'a'),
      marker(12, 'violated', 'b', 'b'),
      { ...marker(13, 'fault', 'crash n2'), target: 'n2' },
      marker(14, 'restored', 'a', 'a'),
      { ...marker(15, 'fault', 'join (id 118, via 24)'), target: '118', isRecovery: true },
      marker(16, 'restored', 'b', 'b'),
      marker(17, 'restored', 'c', 'c'),
      { ...marker(18, 'fault', 'churn: node-1 crashes'), target: 'node-1' },
      { ...marker(19, 'fault', 'churn: node-2 crashes'), target: 'node-2' },
      { ...marker(30, 'fault', 'restart node-12'), target: 'node-12', isRecovery: true },
      marker(50, 'bookmark', 'A bookmark here'),
      marker(50, 'violated', 'a', 'a'),
      marker(55, 'restored', 'a', 'a'),
      marker(80, 'violated', 'b', 'b'),
    ];
    const repairs = [
      { fromUs: 10e6, untilUs: 16e6, text: 'crash n1: repaired after 6s' },
      { fromUs: 80e6, untilUs: 100e6, text: 'crash n2: not repaired' },
    ];
    const wrong = (...seconds: number[]) =>
      seconds.map((each, index) => ({
        ...marker(each, 'outcome', `wrong ${index}`),
        ...(index === 0 ? { label: 'violated' } : { label: 'wrong', event: null }),
      }));
    await harness.look('all', TIMELINE, timeline({ nowUs: 50e6 }, { markers, repairs, wrong: wrong(20, 34) }));
    await harness.clickAll();
    await harness.show(TIMELINE, timeline({}, { wrong: wrong(20, 20.3, 20.5, 32) }));
    // Which markers overlap depends on the width of the track, which the browser reports with a frame.
    await harness.run('new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))');
    harness.note('many wrong answers', await harness.outline('.below'));
    await harness.look('two near ones', TIMELINE, timeline({}, { wrong: wrong(20, 32) }), '.below');
    await harness.look(
      'no fault',
      TIMELINE,
      timeline(
        {},
        { markers: markers.slice(0, 1), gauges: [gauge('first', [1, Number.NaN, 4]), gauge('second', [1])] },
      ),
      '.marks, .bar',
    );
    for (const values of [[], [0, 0]])
      await harness.look(
        `a metric of ${values}`,
        TIMELINE,
        timeline({}, { gauges: [gauge('first', values)] }),
        'polygon',
      );
    await harness.look(
      'before the outline',
      TIMELINE,
      timeline({ markers: markers.slice(1, 2), repairs: repairs.slice(0, 1) }, null),
      '.marks, .bar',
    );
    for (const changes of [{ nowUs: 0 }, { finished: true }, { finished: true, playing: true, factor: null }]) {
      await harness.look(
        JSON.stringify(changes),
        TIMELINE,
        timeline(changes, null),
        '.controls > button, .now > span > select',
      );
      await harness.clickAll('.main');
    }
    for (const seconds of [8, 9, 17, 41, 81, 121, 241, 481, 961, 2401, 4801, 14_401, 28_801, 60_000]) {
      await harness.show(TIMELINE, timeline({ about: { ...page.about, durationUs: seconds * 1e6 } }, null));
      harness.note(
        `the scale of ${seconds} s`,
        (await harness.page.locator('.scale span').allTextContents()).join(' '),
      );
    }
    await harness.pin('timeline');
  });

  it('the timeline goes where the pointer or a key says, within the run', async () => {
    const { mouse, keyboard } = harness.page;
    await harness.show(TIMELINE, timeline({ nowUs: 2e6 }, null));
    await mouse.move(200, 720);
    await mouse.down();
    for (const x of [600, 20, 1200]) await mouse.move(x, 300);
    await mouse.up();
    await harness.page.locator('.bar').focus();
    for (const key of ['PageUp', 'PageDown', 'End', 'Home', 'a']) await keyboard.press(key);
    await harness.show(TIMELINE, timeline({ nowUs: 100e6 }, null), true);
    for (const key of ['PageDown', 'Home']) await keyboard.press(key);
    expect(await harness.calls()).toEqual(
      [10, 50, 0, 100, 7, 0, 100, 0, 95, 0].map((seconds) => ['act', { kind: 'goTo', timeUs: seconds * 1e6 }]),
    );
    for (const speed of ['×3', 'full speed']) await harness.page.getByLabel('Speed').selectOption(speed);
    expect(await harness.calls()).toEqual(
      [{ kind: 'time', factor: 3 }, { kind: 'max' }].map((speed) => ['act', { kind: 'setSpeed', speed }]),
    );
  });

  it('metrics have gaps, and what lies ahead comes from the first run', async () => {
    const gauges = [gauge('members', [1, 2.34567]), gauge('share', [0, Number.NaN], 'ratio'), gauge('none', [])];
    const outline = { gauges: [gauge('other', [9]), gauge('members', [1, 3, Number.NaN, 4])] };
    await harness.look('now', 'components/gauges Gauges', { page: { ...page, gauges, nowUs: 20e6 }, outline, act });
    for (const x of [300, 550, 750]) {
      await harness.page.mouse.click(x, 720);
      harness.note(
        `at ${x}`,
        `${await harness.outline('li:first-child > b, li:first-child > b + small, li:first-child .pointed')}${JSON.stringify(await harness.calls())}`,
      );
    }
    await harness.page.mouse.move(0, 0);
    await harness.page.locator('.pointed').first().waitFor({ state: 'detached' });
    await harness.pin('metrics');
  });
});
