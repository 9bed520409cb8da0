import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Plan } from '../../sim/index.ts';
import { renderFrame } from '../../tui/frame.tsx';
import { BINDINGS } from '../../tui/keys/bindings.ts';
import { widthOf } from '../../tui/screen/width.ts';
import { isFull } from '../support/long.ts';
import { keysOf, openDashboard } from '../support/ui/dashboard.ts';
import { expectFrame, expectFrameBody, expectStyledFrame, plainRows } from '../support/ui/frames.ts';
import { MIDDLE, SMALL } from '../support/ui/open-scenario.ts';
import { livelyPlan, quietPlan } from '../support/ui/plans.ts';
import { openBusyToy, openToy } from '../support/ui/toy.ts';

describe('a frame', () => {
  it.each([SMALL, MIDDLE])('at $columns × $rows', async (size) => {
    await expectFrame(openBusyToy({ size }).dashboard, `whole-${size.columns}x${size.rows}`);
  });

  it('with its colours, a marked process and a selected message', async () => {
    const { dashboard, press } = openBusyToy({ size: SMALL });
    press('v', 'n', 'm');
    await expectStyledFrame(dashboard, 'whole-80x24');
  });

  it.each([
    ['large-type', ['L']],
    ['dialog', ['x']],
  ])('%s', async (name, keys) => {
    const { dashboard, press } = openBusyToy({ size: SMALL });
    press(...keys);
    await expectFrameBody(dashboard, name);
  });

  it.each([
    ['2', '▸Space-time'],
    ['3', '▸Log'],
    ['4', '▸Metrics'],
    ['5', '▸Inspector'],
    ['6', '▸Branches'],
    ['7', '▸Requests'],
    ['8', '▸About'],
    ['9', '▸Events'],
    ['e', '▸Expectations'],
    ['y', 'Why did operation'],
    ['d', 'From greeting to answer'],
    ['g', 'Go to'],
  ])('after the key %s shows %s', (key, text) => {
    const { press, screen } = openBusyToy({ size: SMALL, colours: 'none' });
    press(key);
    expect(screen()).toContain(text);
  });

  it('needs 40 × 12, and says so', () => {
    const screenOf = (columns: number, rows: number) => openToy({ size: { columns, rows } }).screen();
    expect(screenOf(39, 12).trimEnd()).toBe('This window is too small.\nneeds 40×12\nhas 39×12');
    expect(screenOf(40, 12)).toContain('q quit');
  });

  it('shows every key in its help', () => {
    const { press, screen } = openToy({ size: { columns: 200, rows: 100 }, colours: 'none' });
    press('?', 'down');
    const text = screen();
    for (const { help } of BINDINGS.flatMap(({ bindings }) => bindings)) expect(text).toContain(help.slice(0, 40));
  });
});

describe('no frame is wider than the screen', () => {
  const keys = BINDINGS.flatMap(({ bindings }) => bindings.flatMap((binding) => binding.keys)).filter(
    (key) => key !== 'q' && key !== 'ctrl+c' && key !== 'f' && key !== 'space' && key !== 'r',
  );
  const anySize = fc.record({ columns: fc.integer({ min: 1, max: 210 }), rows: fc.integer({ min: 1, max: 70 }) });
  const anyKeys = fc.array(fc.oneof(fc.constantFrom(...keys), fc.constantFrom('c', 'k', 'o', '北', 'é')), {
    maxLength: 12,
  });

  it.each([
    ['of the relay', () => livelyPlan()],
    ['of nodes with wide names', () => wideNames(quietPlan())],
  ])('%s', async (_name, plan) => {
    await fc.assert(
      fc.property(anySize, anyKeys, fc.nat(8), fc.boolean(), (size, pressed, seconds, large) => {
        const { dashboard, press } = openDashboard(plan(), { size, large, colours: 'dark' });
        press('g', ...keysOf(`${seconds}s`), 'enter', ...pressed);
        const rows = plainRows(dashboard);
        expect(rows.length).toBeLessThanOrEqual(size.rows);
        for (const row of rows) expect(widthOf(row)).toBeLessThanOrEqual(size.columns);
      }),
      { numRuns: isFull ? 40 : 3 },
    );
  });
});

describe('without colours', () => {
  it('a frame says the same in letters and shapes: no style tells what no character tells', () => {
    const { dashboard, press, screen } = openBusyToy({ size: SMALL });
    const coloured = screen();
    press('C', 'C');
    expect(screen()).toBe(coloured);
    const rows = renderFrame(dashboard).join('\n');
    // biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences begin with one
    expect(rows.match(/\u001b\[[\d;]*m/g)?.filter((codes) => /[34]8;|\[(?:\d;)*[39]\d/.test(codes))).toEqual([]);
    for (const sign of ['▸greeter-1', '‖ paused', '✗ wrong (in vain)']) expect(coloured).toContain(sign);
  });
});

/** The quiet plan with names that try the columns. */
function wideNames(plan: Plan): Plan {
  const names = ['北京', 'naïve', '👩‍👩‍👧', 'ｆｕｌｌ', '한국'];
  const { membership, messages } = plan.system;
  return {
    ...plan,
    system: {
      ...plan.system,
      messages: Object.fromEntries(
        Object.entries(messages ?? {}).map(([kind, entry]) => [
          kind,
          { ...entry, text: (message: unknown) => `消息 ${JSON.stringify(message)} 🎉` },
        ]),
      ),
      membership: {
        ...membership,
        populate: (config, setup) =>
          membership.populate(config, setup).map((spec, index) => ({ ...spec, name: names[index % names.length] })),
      },
    },
  };
}
