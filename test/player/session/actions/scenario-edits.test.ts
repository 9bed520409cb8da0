/** Branches with another scenario: without a fault, with other settings, or with another variant. */
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { SessionAction } from '../../../../player/session/action.ts';
import { runText } from '../../../support/load-text.ts';
import { diskWith } from '../../../support/ui/memory-disk.ts';
import { compareWith } from '../../branch-comparison/compared.ts';
import { bookmark, crashOf, GREETINGS, loaded, open } from '../../open.ts';
import { learning, recordingOf, replaying } from '../../recorded.ts';

const GOSSIP = `system: gossip
nodes: 8
duration: 40s
network: { latency: 50ms }
workload: { whoHas: { rate: 1/s, from: 15s } }
`;
const CRASH = `${GOSSIP}faults: { at: 20s, crash: n1 }\n`;

const goTo = (seconds: number) => ({ kind: 'goTo', timeUs: seconds * 1e6 }) as const;
const without = (fault: string) => ({ kind: 'withoutFault', fault }) as const;
const set = (settings: string) => ({ kind: 'withSettings', settings }) as const;
const crash = (name: string) => ({ kind: 'whatIf', action: crashOf(name) }) as const;

function perform(text: string, ...actions: readonly SessionAction[]) {
  let saved = '';
  const save = (_: string, content: string) => {
    saved = content;
    return true;
  };
  const disk = diskWith({ scenario: loaded(text).scenario, record: 'a' });
  const opened = open(text, { save, recordings: disk });
  opened.act(...actions);
  return {
    ...opened,
    save() {
      opened.session.act({ kind: 'save', path: 'a.yaml', mayReplace: true });
      return saved;
    },
    replay() {
      expect(opened.session.finish('stopped').recordingError).toBeNull();
      return replaying(disk.read('a'));
    },
  };
}

const listFaults = ({ state }: ReturnType<typeof open>) =>
  state()
    .view.listPastFaults()
    .map(({ text }) => text);

describe('without a fault', () => {
  it('opens at the same time, and the trunk stays where it was', () => {
    const { state, act } = perform(CRASH, goTo(30), without('crash n1 at 20s'));
    expect(state().view).toMatchObject({
      nowUs: 30e6,
      counts: { down: 0 },
      about: { edits: ['without crash n1 at 20s'] },
    });
    expect(act({ kind: 'switchTo', timeline: 0 }).view).toMatchObject({ nowUs: 30e6, counts: { down: 1 } });
  });

  it('is the run of the file without that entry, and saves that file', () => {
    const { act, save } = perform(CRASH, goTo(30), without('crash n1 at 20s'));
    expect(parse(save())).toEqual(parse(GOSSIP));
    expect(act(goTo(40)).view.fingerprint).toBe(runText(GOSSIP).fingerprint);
  });

  it("repeats the user's other changes at their times, also those that lie ahead", () => {
    const changes = [goTo(1), crash('n1'), goTo(2), crash('n2'), goTo(4), crash('n3'), goTo(3)];
    const { state, save } = perform(GOSSIP, ...changes, without('crash n1 at 1s'));
    expect(state().view).toMatchObject({ nowUs: 3e6, counts: { down: 1 } });
    expect(parse(save()).script).toMatchObject([
      { at: '2s', crash: 'n2' },
      { at: '4s', crash: 'n3' },
    ]);
  });

  it('says that a restart has nothing to restart', () => {
    const restart = { kind: 'whatIf', action: { kind: 'restart', who: [{ kind: 'name', name: 'n1' }] } } as const;
    const { state } = perform(GOSSIP, goTo(1), crash('n1'), goTo(2), restart, without('crash n1 at 1s'));
    expect(state().notice).toMatchObject({ text: '1 injection could not be repeated.', tone: 'warn' });
  });

  it.each([
    'crash: any 2',
    'crashHost: any',
    'pause: { nodes: any, for: 2s }',
    'isolate: any 2',
    'partition: [any 3, rest]',
    'degrade: { nodes: any, loss: 50%, for: 5s }',
    'degrade: { from: any, to: any 2, latency: 1s }',
    'crash: { nodes: any, when: sent, within: 9s }',
  ])('keeps the victims of a later "%s"', (fault) => {
    const text = `${GOSSIP}faults: [{ at: 5s, crash: any }, { at: 20s, ${fault} }]\n`;
    const opened = perform(text, goTo(35));
    const [later, first] = listFaults(opened);
    const { notice } = opened.act(goTo(10), without(first));
    opened.act(goTo(35));
    expect(listFaults(opened)).toEqual([later]);
    expect(opened.save()).not.toContain('any');
    expect(notice?.tone).toBe('good');
  });

  describe('under churn', () => {
    const text = `${CRASH}churn: { crashes: 20/min, from: 22s }\n`;

    it('offers the whole churn, but no single crash of it', () => {
      expect(listFaults(perform(text, goTo(39)))).toEqual(['churn', 'crash n1 at 20s']);
    });

    it('says from when the faults differ, also if that lies ahead', () => {
      const listChurn = (each: string) =>
        runText(each).observers.faultLog.firings.filter(({ began }) => began.us > 20e6);
      const [ours, theirs] = [listChurn(text), listChurn(text.replace(/faults.*/, ''))];
      const first = ours.find(({ targets }, index) => targets[0] !== theirs[index].targets[0]);
      const sentence = `From ${Math.round(first.began.us / 1000) / 1000}s on, the other faults differ too.`;
      const opened = perform(text, goTo(21), without('crash n1 at 20s'));
      expect(opened.wait(1000).notice).toEqual({ text: sentence, tone: 'warn' });
      expect(compareWith(opened, 1).difference.summary).toContainEqual({ text: sentence, tone: 'warn' });
    });

    it('says nothing of the kind without the churn itself', () => {
      expect(perform(text, goTo(30), without('churn')).wait(1000).notice?.text).toBe('Started branch 1.');
    });
  });
});

describe('with other settings', () => {
  it('is the run of the edited file', () => {
    const { act } = perform(CRASH, goTo(30), set('t1=2s loss=5%'));
    const edited = `${CRASH.replace('50ms', '50ms, loss: 5%')}config: { t1: 2s }\n`;
    expect(act(goTo(40)).view.fingerprint).toBe(runText(edited).fingerprint);
  });

  it('may last longer than the trunk', () => {
    expect(perform(GREETINGS, set('duration=15s')).state().view.about.durationUs).toBe(15e6);
  });

  it.each([
    ['', 'expected path=value'],
    ['t1=', 't1 needs a value'],
    ['fanot=4', 'did you mean "fanout"?'],
    ['seed=2', 'all branches have the same "seed"'],
    ['nodes=8', 'the run has this setting already'],
    ['faults.crash=n9', 'n9'],
    ['nodes=20000', 'at most 10000 nodes'],
  ])('refuses "%s", and starts no branch', (settings, why) => {
    const { session } = perform(CRASH);
    expect(session.act(set(settings))?.why).toContain(why);
    expect(session.player.timelines).toHaveLength(1);
  });

  it('is refused in a lesson, whose submission has one scenario', () => {
    const { session } = learning(recordingOf([{ event: 8, us: 1.5e6, remark: { title: 'One' } }]));
    expect(session.act(set('beat=1s'))).toEqual({ why: 'a lesson has a fixed scenario' });
  });

  it('names each change so far, and each default that follows from them', () => {
    const text = 'system: chord\nnodes: 4\nduration: 5s\n';
    const { edits } = perform(text, set('stabilize=1s'), set('latency=2s'), set('stabilize=9s')).state().view.about;
    expect(edits.slice(0, 2)).toEqual(['network.latency=2s', 'config.stabilize=9s']);
    expect(edits).toContainEqual(expect.stringMatching(/^hence config\.rpcTimeout=/));
  });
});

describe('the comparison', () => {
  it('of piled-up changes is with the run before all of them, and lists each', () => {
    const opened = perform(GOSSIP, goTo(20), crash('n1'), set('t1=2s'), set('variant=described'));
    const { lines, injected } = compareWith(opened, 3);
    expect(lines).toEqual(['branch 1', 'branch 3']);
    expect(injected[0]).toEqual([]);
    expect(injected[1].slice(0, 2)).toEqual([{ label: 'config.t1=2s' }, { label: 'variant=described' }]);
    expect(compareWith(opened, 2).shared).toEqual(['config.t1=2s']);
  });

  it('has the gain and the cost', () => {
    const opened = perform(GREETINGS.replace(/\{ at: 5s.*?\}/, ''), goTo(4), without('crash greeter-2 at 3s'));
    const { gains, costs } = compareWith(opened, 1).difference.balance;
    // greeter-2 is the target of one greeting, and the issuer of another.
    expect(gains).toContain('failed requests 2 of 4 → 0 of 4');
    expect(costs).toEqual([expect.stringMatching(/^messages \d+ → \d+$/)]);
  });
});

describe('a recording', () => {
  const session = [goTo(1.5), crash('greeter-1'), goTo(4.5), bookmark('Down'), without('crash greeter-1 at 1.5s')];

  it('opens the part where the teacher did, and compares it with the part that it came from', () => {
    const replay = perform(GREETINGS, ...session, goTo(8)).replay();
    const { view, lecture } = replay.act({ kind: 'switchTo', timeline: 2 });
    expect(lecture).toMatchObject({ part: 2, boundary: 'start of part' });
    expect(view).toMatchObject({ nowUs: 4.5e6, about: { edits: ['without crash greeter-1 at 1.5s'] } });
    expect(compareWith(replay, 2).lines).toEqual(['part 1', 'part 2']);
  });

  it('that ends on an edited branch still has the trunk', () => {
    const replay = perform(CRASH, goTo(30), without('crash n1 at 20s')).replay();
    replay.session.player.switchTo(replay.session.player.timelines[0]);
    expect(replay.goTo(40).view.fingerprint).toBe(runText(CRASH).fingerprint);
  });

  it('takes a further question, and then returns to the lecture', () => {
    const { act } = perform(GREETINGS, ...session).replay();
    expect(act(goTo(4), set('latency=1ms')).lecture).toMatchObject({ part: null });
    expect(act({ kind: 'switchTo', timeline: 0 })).toMatchObject({ lecture: { part: 1 }, view: { nowUs: 4e6 } });
  });
});
