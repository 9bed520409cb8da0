import { describe, expect, it } from 'vitest';
import { cutLink, whatIfChoices } from '../../../player/view-model/what-if-menu.ts';
import { crashOf, loaded, QUIET, viewAt } from '../open.ts';

describe('the menu "What if …?"', () => {
  const text = `${QUIET}script: [ { at: 2s, greet: { node: greeter-0, target: 1 } } ]
faults: [ { at: 1s, pause: greeter-1 }, { at: 1s, crash: greeter-2 } ]`;
  const view = viewAt(text, 2.05);
  const named = (...names: readonly string[]) => names.map((name) => ({ kind: 'name', name }));
  const menu = (selected: number | null, marked: readonly number[] = [], message: number | null = null) =>
    whatIfChoices({ selected, marked, message }, view);
  const partition = (...sides: readonly unknown[]) => ({
    kind: 'partition',
    sides,
    oneWay: false,
    answers: false,
    forUs: null,
  });

  it('has an action for each choice', () => {
    const who = named('greeter-0');
    const [{ sequence }] = view.flights;
    const degrade = (harm: string) =>
      loaded(`${QUIET}faults: { at: 1s, degrade: { nodes: greeter-0, ${harm} } }`).plan.actions[0].action;
    expect(menu(0, [], sequence).map(({ text, obstacle, does }) => [text, obstacle, does])).toEqual([
      ['without crash greeter-2 at 1s, or another fault …', null, 'without'],
      ['with another setting …', null, 'settings'],
      ['with another variant …', 'there is only one', 'variant'],
      ['crash greeter-0', null, crashOf('greeter-0')],
      ['restart greeter-0', 'greeter-0 is not down', { kind: 'restart', who }],
      ['pause greeter-0', null, { kind: 'pause', who, forUs: null }],
      ['isolate greeter-0', null, { kind: 'isolate', who, answers: false, forUs: null }],
      ['cut the link from greeter-0 to …', null, 'cut'],
      ['partition greeter-0 from the rest', null, partition(who, [{ kind: 'rest' }])],
      ['slow the link of greeter-0 by 500ms', null, degrade('latency: 500ms')],
      ['lose 30% of the packets of greeter-0', null, degrade('loss: 30%')],
      ['drop the message hello', null, { kind: 'lose', sequence }],
      ['start an operation at greeter-0 …', null, 'operate'],
      ['let a new node join', null, { kind: 'join', arguments: {}, count: 1 }],
      ['let greeter-0 leave', null, { kind: 'leave', who, guard: false }],
      ['resume greeter-1', null, { kind: 'resume', who: named('greeter-1') }],
      ['restart greeter-2', null, { kind: 'restart', who: named('greeter-2') }],
      ['heal the network', null, { kind: 'heal' }],
    ]);
    expect(cutLink(view.peers[0], view.peers[1])).toEqual(partition(who, named('greeter-1')));
  });

  it("ends with the scenario's buttons, which need no selection", () => {
    const playable = viewAt(`${QUIET}play: { buttons: { Stop one: { crash: greeter-0 } } }`, 1);
    const last = whatIfChoices({ selected: null, marked: [], message: null }, playable).at(-1);
    expect(last).toEqual({ key: '1', text: 'Stop one', obstacle: null, does: crashOf('greeter-0') });
  });

  it('allows what fits a paused or crashed node, or none', () => {
    const possible = (selected: number | null) =>
      menu(selected).flatMap(({ key, obstacle }) => (obstacle === null ? key : []));
    expect([1, 2, null].map((selected) => possible(selected).join(''))).toEqual([
      'wsczikgdpojlRh',
      'wsrikgdpjZh',
      'wsjZRh',
    ]);
    expect(menu(1)[5]).toMatchObject({ text: 'resume greeter-1', does: { kind: 'resume', who: named('greeter-1') } });
    expect([menu(null)[3].does, menu(null, [], 9_999)[11].does]).toMatchObject([{ who: [] }, { sequence: -1 }]);
  });

  it.each([
    [0, [1, 2], 'partition 2 marked nodes from the rest', ['greeter-1', 'greeter-2']],
    [0, [1], 'partition greeter-1 from the rest', ['greeter-1']],
    [null, [1], 'partition greeter-1 from the rest', ['greeter-1']],
  ])('with %s selected and %j marked offers: %s', (selected, marked, text, names) => {
    const does = partition(named(...names), [{ kind: 'rest' }]);
    expect(menu(selected, marked)[8]).toEqual({ key: 'g', text, obstacle: null, does });
  });
});
