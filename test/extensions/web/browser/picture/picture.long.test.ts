/** The picture: its signs to two decimals, the messages on its canvas, and hands and keys on it. */
import { describe, expect, it } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { soon } from '../../../support/browser.ts';
import { Harness } from '../harness.ts';
import { ring, stateOf } from '../states.ts';

const state = stateOf(ring());
/** Without finger tables around it, the ring fills the picture. */
const page = { ...state, scene: { ...state.scene, showsAllTables: false } };
const act = '$act';
const STAGE = 'components/stage Stage';
const mark = (process: number | undefined, at: number, more = {}) => ({
  process,
  at,
  shape: 'dot',
  state: 'up',
  word: 'peer',
  label: `n${process}`,
  tone: 'plain',
  weight: 0,
  ...more,
});
const peers = (count: number) =>
  Array.from({ length: count }, (_, address) => ({ address, name: `n${address}`, role: 'peer', status: 'up' }));

describe.skipIf(executablePath === undefined)('the picture', () => {
  const harness = new Harness();

  async function stage(changes: object = {}, scene: object = {}, isSame = false): Promise<void> {
    await harness.show(
      STAGE,
      { state: { atMs: 0 }, page: { ...page, scene: { ...page.scene, ...scene }, ...changes }, act },
      isSame,
    );
    await harness.page.locator('#picture').waitFor();
    await harness.settle();
  }
  const FRAMED =
    "web['picture/viewport'].layOutView(props.page, { width: 600, height: 500, scale: 1, left: 0, top: 0 })";
  /** The pixel of a process, of a share of the way between two, or of a share of the ring. */
  const pixelOf = (code: string) =>
    harness.run<{ x: number; y: number }>(`{ const { layout, pixel } = ${FRAMED};
      const along = ([a, b, c], t) => Object.fromEntries(['x', 'y'].map((k) => [k, (1 - t) ** 2 * a[k] + 2 * t * (1 - t) * b[k] + t * t * c[k]]));
      const around = (turn) => ({ x: layout.ring.x + layout.ring.radius * Math.sin(turn * 2 * Math.PI), y: layout.ring.y - layout.ring.radius * Math.cos(turn * 2 * Math.PI) });
      const { x, y } = pixel(${code}); return { x: Math.round(x), y: Math.round(y) }; }`);
  const quiet = { flights: [], selected: null };
  const bare = { arrows: [], links: [], facts: [] };

  it('has a sign for each shape and state, and letters for choices', async () => {
    const states = ['paused', 'stopped', 'stale', 'new'].map((state, index) =>
      mark(index, index / 8, { state, waits: index === 0 ? 0.4 : undefined }),
    );
    const marks = [
      ...states,
      mark(4, 0.6, { shape: 'square', queue: 2, note: 'a note', lines: [['holds a']] }),
      mark(5, 0.8, { shape: 'hub', queue: 1 }),
      mark(undefined, 0.9, { shape: 'diamond', label: 'key', isNamed: true }),
    ];
    const choices = [
      [3, 'A', null],
      [4, 'B', 'wrong'],
      [5, 'C', 'right'],
    ].map(([n, letter, mark]) => ({ peer: `n${n}`, letter, mark }));
    const links = [
      { from: 0, to: 4, kind: 'wrong', word: 'stale finger' },
      { from: 4, to: 5, kind: 'normal' },
    ];
    await stage(
      { ...quiet, peers: peers(6), lesson: { choices, question: { isOpen: true } } },
      { ...bare, marks, links },
    );
    harness.note('in a lesson', await harness.outline('.stage'));
    await harness.clickAll('.peer');
    await stage({ ...quiet, peers: peers(6), lesson: { choices, question: { isOpen: false } } }, { ...bare, marks });
    await harness.clickAll('[data-address="4"]');
    await harness.look('the legend', 'picture/shapes Legend', { scene: { ...page.scene, marks, links } });
    const cells = ['unknown', 'older', 'behind', 'newest', 'coming', 'overdue', 'suspected'].map((kind) => ({ kind }));
    const matrix = {
      ...bare,
      form: 'matrix',
      marks: [mark(0, 0, { cells })],
      axis: cells.map(({ kind }, at) => ({ label: kind, at })),
    };
    await stage({ ...quiet, peers: peers(1) }, matrix);
    harness.note('cells', await harness.outline('.cells, tbody'));
    await harness.look('their legend', 'picture/shapes Legend', { scene: { ...page.scene, ...matrix } });
    await harness.pin('signs');
  });

  it('marks the piece of the ring that has the key, and the chosen ones in a crowd', async () => {
    for (const [key, ...places] of [
      [0.1, 0.25, 0.5],
      [0.25, 0.25, 0.5],
      [0.3, 0.25, 0.75],
      [0.9, 0.25, 0.5],
      [0.3, 0.25],
    ]) {
      await stage(quiet, {
        ...bare,
        marks: [
          ...places.map((at, process) => mark(process, at)),
          mark(undefined, 0.7),
          mark(undefined, key, { isNamed: true }),
        ],
      });
      harness.note(`key ${key} among ${places}`, await harness.outline('.sought'));
    }
    for (const count of [32, 33]) {
      await stage(
        { ...quiet, peers: peers(count) },
        {
          ...bare,
          steps: [],
          marks: peers(count).map(({ address }) =>
            mark(address, address / count, { weight: address < 4 ? address : 0 }),
          ),
        },
      );
      harness.note(`on top of ${count}`, await harness.outline('[pointer-events]'));
    }
    for (const count of [8, 9]) {
      await stage(quiet, {
        arrows: Array(count).fill({ from: 0, to: 1, step: 1, fate: 'lost', reply: null, words: ['ping'] }),
      });
      harness.note(
        `${count} arrows`,
        `busy: ${await harness.page.locator('.busy').count()}\n${(await harness.outline('.stroke.lost')).trimEnd().split('\n').at(-1)}`,
      );
    }
    const unit = `web['picture/viewport'].layOutView({ ...props.page, peers: given.peers, lesson: given.lesson, scene: { ...props.page.scene, ...given.scene } }, { ...given.size, scale: 1, left: 0, top: 0 }).unit.toFixed(2)`;
    for (const [form, count, isFar, width, height] of [
      ['ring', 7, false, 500, 900],
      ['circle', 6, false, 500, 900],
      ['circle', 7, false, 500, 900],
      ['ring', 4, false, 900, 400],
      ['ring', 4, false, 200, 200],
      ['ring', 12, false, 900, 900],
      ['ring', 13, false, 900, 900],
      ['circle', 48, false, 900, 900],
      ['circle', 49, false, 900, 900],
      ['ring', 4, true, 900, 900],
    ] as const) {
      const scene = { ...bare, form, marks: peers(count).map(({ address }) => mark(address, address / count)) };
      harness.note(
        `a letter of a ${form} with ${count}, far ${isFar}, in ${width} × ${height}`,
        await harness.run(unit, {
          scene,
          peers: peers(count),
          lesson: isFar ? { choices: [] } : null,
          size: { width, height },
        }),
      );
    }
    await harness.pin('ring');
  });

  it.each([
    ['ring', 13],
    ['ring', 49],
    ['circle', 49],
  ])('a %s of %i keeps its scale when a crashed peer leaves the picture', async (form, count) => {
    const marks = peers(count).map(({ address }) => mark(address, address / count));
    const units = [];
    for (const shown of [marks, marks.slice(1)]) {
      await stage({ ...quiet, peers: peers(count) }, { ...bare, steps: [], form, marks: shown });
      units.push(await harness.run(`${FRAMED}.unit`));
    }
    expect(units[1]).toBe(units[0]);
  });

  it.each([
    [{ symbol: '3' }, 0],
    [{ group: 2 }, 0],
    [{}, 255],
  ])('a message that leaves a node with %j has the opacity %i there', async (inside, opacity) => {
    const flight = { sequence: 1, from: 0, to: 1, sentAtUs: 0, arrivesAtUs: 100, isFollowed: true, text: 'query' };
    await stage({ nowUs: 0, flights: [flight] }, { ...bare, steps: [], marks: [mark(0, 0, inside), mark(1, 0.5)] });
    const read = "document.querySelector('canvas').getContext('2d').getImageData(given.x, given.y, 1, 1).data[3]";
    expect(await harness.run(read, await pixelOf('layout.findNode(0)'))).toBe(opacity);
  });

  it('paints messages at their share of the way, and losses where they happened', async () => {
    await harness.run(`{ window.painted = [];
      const { prototype } = CanvasRenderingContext2D;
      for (const name of ['setTransform', 'clearRect', 'beginPath', 'arc', 'fill', 'stroke']) {
        const real = prototype[name];
        prototype[name] = function (...values) {
          const colour = { fill: [this.fillStyle], stroke: [this.strokeStyle, this.lineWidth, values[0]?.text] }[name];
          painted.push([name, ...(colour ?? values.map((value) => value.toFixed(1)))].join(' '));
          real.apply(this, values);
        };
      }
      window.Path2D = class extends Path2D { constructor(text) { super(text); this.text = text.replace(/\\.\\d+/g, ''); } };
      document.body.style.cssText = '--accent: #000001; --message: #000002; --bad: #000003; --ground: #000004'; }`);
    const flight = (sentAtUs: number, arrivesAtUs: number, isFollowed = false, to = 1) => ({
      sequence: sentAtUs,
      from: 0,
      to,
      sentAtUs,
      arrivesAtUs,
      isFollowed,
      text: 'ping',
    });
    const flights = [
      flight(0, 400, true),
      flight(50, 150),
      flight(100, 100),
      flight(0, 50),
      flight(200, 300),
      flight(0, 400, false, 0),
    ];
    const losses = [true, false].map((isOnTheWay) => ({ from: 0, to: 2, isOnTheWay }));
    const painted = async () =>
      (await harness.run<string[]>('painted.splice(0)')).join('\n').replace(/^.*setTransform/s, 'setTransform');
    await stage({ nowUs: 100, flights, losses: [...losses, { from: 0, to: 0 }] });
    harness.note('paused', await painted());
    await stage({ nowUs: 100, flights, held: 'held' });
    harness.note('held', await painted());
    await harness.run('{ window.realNow = performance.now; performance.now = () => 5 }');
    await harness.show(STAGE, {
      state: { atMs: 4 },
      page: { ...page, playing: true, factor: 0.2, nowUs: 100, flights: flights.slice(0, 1) },
      act,
    });
    await soon(async () =>
      expect(await harness.run(`painted.filter((line) => line.startsWith('arc')).length`)).toBeGreaterThan(3),
    );
    harness.note('200 us later', await painted());
    await harness.page.emulateMedia({ reducedMotion: 'reduce' });
    await stage({ nowUs: 100, flights, playing: true });
    harness.note('without motion', await painted());
    await harness.page.emulateMedia({ reducedMotion: null });
    await harness.run('{ performance.now = realNow }');
    await harness.pin('messages');
  });

  it('finds the message, the place or the line near a point', async () => {
    const flights = [{ sequence: 5, from: 0, to: 1, sentAtUs: 0, arrivesAtUs: 200, text: 'ping' }];
    await stage({ nowUs: 100, flights }, { ...bare, links: [{ from: 0, to: 1, kind: 'normal' }] });
    const near = (code: string, call: string, steps: number[]) =>
      harness.run(
        `{ const view = ${FRAMED}; const { layout, pixel } = view; const at = ${code};
        return given.map((by) => { const to = { x: at.x, y: at.y - by }; return ${call}; }); }`,
        steps,
      );
    const message = "web['components/messages'].messageAt(props.page, to, view)?.flight.sequence";
    const middle =
      'pixel(((c) => ({ x: (c[0].x + 2 * c[1].x + c[2].x) / 4, y: (c[0].y + 2 * c[1].y + c[2].y) / 4 }))(layout.route(0, 1)))';
    expect(await near(middle, message, [9.5, 10.5])).toEqual([5, undefined]);
    const target = "web['picture/targets'].targetAt(to, props.page, view, 6)";
    expect(
      await near(
        'pixel({ x: layout.ring.x, y: layout.ring.y - layout.ring.radius })',
        `${target}?.identifier`,
        [8.5, 9.5],
      ),
    ).toEqual([0, undefined]);
    expect(await near(middle, `${target}?.ends.map(({ name }) => name)`, [0, 30])).toEqual([['n0', 'n1'], undefined]);

    const { x, y } = await pixelOf('along(layout.route(0, 1), 0.5)');
    await harness.page.mouse.move(x, y);
    await harness.settle();
    const tip = await harness.outline('.tip');
    await harness.page.mouse.click(x, y);
    harness.note('on a message', `${tip}${JSON.stringify(await harness.calls())}`);
    await harness.page.mouse.move(900, 700);
    await harness.page.locator('.tip').waitFor({ state: 'detached' });
    await harness.pin('tip');
  });

  it('while the run plays, a click drops only a labelled message', async () => {
    const flights = [{ sequence: 5, from: 0, to: 1, sentAtUs: 0, arrivesAtUs: 200, text: 'ping' }];
    const dropped = [];
    for (const messages of [[], [{ sequence: 5, from: 0, to: 1, label: 'ping' }]]) {
      await stage({ nowUs: 100, flights, playing: true, factor: 0 }, { ...bare, messages });
      const { x, y } = await pixelOf('along(layout.route(0, 1), 0.5)');
      await harness.page.mouse.click(x, y);
      dropped.push(await harness.calls());
    }
    expect(dropped).toEqual([[], [['act', { kind: 'whatIf', action: { kind: 'lose', sequence: 5 } }]]]);
    await harness.page.mouse.move(900, 700);
  });

  it('has the cells of a grid, also for a screen reader, and an index and a tree beside it', async () => {
    const cells = [1, 2].map((group) => ({ text: `x=${group}`, group }));
    const rows = [{ process: 0, label: 'n0', state: 'up', tone: 'plain', cells, committed: 1 }];
    await stage(quiet, { ...bare, grid: { groupWord: 'term', rows } });
    const texts = (selector: string) => harness.page.locator(selector).allTextContents();
    expect([await texts('.entry.committed'), await texts('.entry.uncommitted')]).toEqual([['1x=1'], ['2x=2']]);
    expect((await texts('.unseen'))[0]).toContain('1: x=1 term 1 committed, 2: x=2 term 2');
    const indexes = [{ process: 1, size: 3, rows: [{ file: 'a.txt', node: 'n0', state: 'stale' }] }];
    const tree = { process: 1, children: [{ process: 0, children: [] }] };
    await harness.show('picture/aside Aside', { scene: { form: 'circle', marks: [], indexes, tree }, peers: peers(2) });
    expect(await texts('.index-table :is(caption, th, td)')).toEqual([
      'Index of n1',
      'a.txt',
      'n0',
      'stale entry',
      '2 more',
    ]);
    expect(await harness.page.locator('.spread-tree svg').getAttribute('aria-label')).toBe('n1 → n0');
  });

  it('a peer that is dragged 56 pixels crashes', async () => {
    const { mouse } = harness.page;
    await stage(quiet, bare);
    const { x, y } = await pixelOf('layout.findNode(2)');
    for (const far of [8, 9, 55, 56]) {
      await mouse.move(x, y);
      await mouse.down();
      await mouse.move(x, y + (y > 250 ? -far : far));
      const during = await harness.outline('.hands, .tip');
      await mouse.up();
      harness.note(`${far} pixels`, `${during}${JSON.stringify(await harness.calls())}`);
    }
    for (const [name, changes, button] of [
      ['paused', { peers: page.peers.map((peer) => ({ ...peer, status: 'paused' })) }, 'left'],
      ['down', { peers: page.peers.map((peer) => ({ ...peer, status: 'down' })) }, 'left'],
      ['middle button', {}, 'middle'],
      ['in a lesson', { lesson: { choices: [] } }, 'left'],
      ['in an explanation', { explanation: {} }, 'left'],
    ] as const) {
      await stage({ ...quiet, ...changes }, bare);
      const from = await pixelOf('layout.findNode(2)');
      await mouse.move(from.x, from.y);
      await mouse.down({ button });
      await mouse.move(300, 250, { steps: 8 });
      await mouse.up({ button });
      harness.note(name, await harness.calls());
    }
    await harness.pin('drag');
  });

  it('a click on the ring offers a peer or a question, and one on a line cuts it', async () => {
    const { mouse, keyboard } = harness.page;
    const offer = harness.page.locator('.offer');
    for (const [turn, selected] of [
      [0.125, null],
      [0.625, 3],
    ] as const) {
      await stage({ ...quiet, selected }, bare);
      const { x, y } = await pixelOf(`around(${turn})`);
      await mouse.move(x, y);
      await harness.page.locator('.tip').waitFor();
      harness.note(`over ${turn}`, await harness.outline('.hands, .tip'));
      await mouse.click(x, y);
      await offer.waitFor();
      harness.note(
        'clicked',
        `${await harness.outline('.hands, .tip, .offer')}focus: ${await harness.run('document.activeElement.textContent')}`,
      );
      await harness.clickAll(selected === null ? '.offer button' : '.offer button + button');
      await offer.waitFor({ state: 'detached' });
      for (const close of [() => keyboard.press('Escape'), () => mouse.click(5, 5), () => keyboard.press('+')]) {
        await mouse.click(x, y);
        await offer.waitFor();
        await harness.settle();
        await close();
        await offer.waitFor({ state: 'detached' });
      }
    }
    const links = [{ from: 0, to: 2, kind: 'normal' }];
    await stage(quiet, { ...bare, links });
    const { x, y } = await pixelOf('along(layout.route(0, 2), 0.5)');
    await mouse.move(x, y);
    await harness.page.locator('.tip').waitFor();
    harness.note('over a line', await harness.outline('.hands, .tip'));
    await mouse.click(x, y);
    await soon(async () => expect(await harness.run('calls.length')).toBe(1));
    harness.note('cut', await harness.calls());
    await mouse.move(900, 700);
    await harness.pin('hands');
  });

  it('zooms by buttons, keys and wheel, between the whole and 32 times', async () => {
    const { mouse, keyboard } = harness.page;
    await stage(quiet, bare);
    const radius = async () => Number(await harness.page.locator('circle.band').getAttribute('r'));
    const whole = await radius();
    const reaches = (scale: number) => soon(async () => expect((await radius()) / whole).toBeCloseTo(scale));
    const click = (name: string) => harness.page.getByRole('button', { name }).click();
    const steps: [() => Promise<unknown>, number][] = [
      [() => click('Zoom in'), 1.5],
      [() => keyboard.press('='), 2.25],
      [() => keyboard.press('+'), 3.375],
      [() => click('Zoom out'), 2.25],
      [() => keyboard.press('-'), 1.5],
      [() => keyboard.press('0'), 1],
      [() => mouse.move(300, 250).then(() => mouse.wheel(0, -9000)), 32],
      [() => mouse.dblclick(300, 250), 1],
    ];
    for (const [step, scale] of steps) {
      await step();
      await reaches(scale);
      if (scale === 32) expect(await harness.page.locator('.peer').count()).toBe(0);
    }
    for (const key of ['Alt', 'Control', 'Meta'])
      await harness.run(
        `dispatchEvent(new KeyboardEvent('keydown', { key: '+', [given]: true }))`,
        `${key.toLowerCase().replace('control', 'ctrl')}Key`,
      );
    await keyboard.press('+');
    await reaches(1.5);
  });

  it('arrow keys go round the peers from the selected one, and Enter selects', async () => {
    const { keyboard } = harness.page;
    const walk = async (selected: number | null, keys: string[]) => {
      await stage({ ...quiet, selected }, { ...bare, marks: [0, 1, 2, 3].map((n) => mark(n, n / 4)) });
      await keyboard.press('Tab');
      await harness.page.locator('#picture').focus();
      const seen = [];
      for (const key of keys) {
        await keyboard.press(key);
        seen.push(await harness.run('document.activeElement.dataset.address ?? document.activeElement.id'));
      }
      return seen;
    };
    expect(await walk(null, ['ArrowLeft', 'ArrowLeft', 'ArrowUp', 'a', 'ArrowDown', 'ArrowRight', 'Escape'])).toEqual([
      '0',
      '3',
      '2',
      '2',
      '3',
      '0',
      'picture',
    ]);
    expect(await walk(2, ['ArrowRight', 'Enter'])).toEqual(['2', '2']);
    expect(await harness.calls()).toEqual([['act', { kind: 'select', peer: 2 }]]);
  });
});
