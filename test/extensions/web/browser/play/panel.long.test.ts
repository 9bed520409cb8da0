import { describe, it } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { Harness } from '../harness.ts';

describe.skipIf(executablePath === undefined)('a part of the page', () => {
  const harness = new Harness('https://course.example/lessons/one.html?lang=en');

  it('play compares two runs, and judges a challenge', async () => {
    const control = (name: string) => ({ name, positions: ['low', 'high'].map((label) => ({ label })) });
    const challenge = { title: 'Fix it', task: 'A task.', move: ['Speed'], start: ['a=1'], solution: ['b=2'] };
    const play = {
      buttons: [],
      controls: [control('Speed'), control('Size')],
      show: ['time', 'rate', 'count'],
      challenges: [challenge, { ...challenge, title: 'Another' }],
    };
    const expectations = ['passed', 'failed'].map((result) => ({
      text: `It has ${result}`,
      result,
      finding: 'a finding',
    }));
    const shownValues = [
      { value: 1_234_567, unit: 'us' },
      { value: 1.23456, unit: '1/s' },
      { value: 1.23456, unit: 'keys' },
    ];
    const tried = (changes = {}) => ({
      right: 0.12345,
      noResult: 1,
      live: 2,
      messages: 3000,
      shown: shownValues,
      positions: [0, 1],
      changes: 0,
      guess: null,
      challenge: null,
      hasPassed: false,
      expectations,
      ...changes,
    });
    const state = {
      play,
      positions: [1, null],
      before: null,
      now: null,
      progress: null,
      isAhead: false,
      error: null,
      guess: '5',
      challenge: null,
      solved: [],
    };
    const panel = async (name: string, changes: object, selector?: string, code = '') => {
      await harness.run(`{ window.state = given; ${code} }`, { ...state, ...changes });
      const store = {
        subscribe: '=() => () => {}',
        getSnapshot: '=() => state',
        move: '$move',
        setGuess: '$guess',
        choose: '$choose',
        restart: '$restart',
      };
      await harness.look(name, 'play/panel PlayPanel', { store }, selector);
    };
    await panel('the first run is made', { progress: 0.5 });
    await harness.page.getByLabel('Guess first').fill('7');
    await harness.page.getByLabel('Size').fill('1');
    for (const index of [1, 0]) await harness.page.getByLabel('Challenge').selectOption({ index });
    harness.note('calls', await harness.calls());
    await harness.clickAll('.choose button, .switch button');
    harness.note('closed', await harness.outline());
    await panel(
      'two runs',
      { before: tried({ right: null, positions: [null, 0] }), now: tried({ guess: 0 }) },
      '.comparison',
    );
    const status = '.comparison [role=status], .refusal';
    await panel('one run', { now: tried() }, status);
    await panel('by hand', { now: tried({ changes: 1 }) }, status);
    await panel('without the hand', { before: tried(), now: tried() }, status);
    await panel(
      'refused',
      { now: tried(), error: 'Too many.', isAhead: true, play: { ...play, challenges: [] } },
      `${status}, .old progress, .choose, [aria-busy=true] h2`,
    );
    await panel('ahead', { isAhead: true }, '[aria-busy=true] h2');
    const taken = 'state.challenge = state.now.challenge = state.play.challenges[0]; state.solved = [state.challenge]';
    for (const changes of [{ hasPassed: true }, { hasPassed: true, changes: 1 }, {}])
      await panel(JSON.stringify(changes), { now: tried(changes) }, '.challenges, :disabled, .try', taken);
    await harness.clickAll('.challenges button');
    for (const changes of [{ progress: 0 }, { error: 'No.' }])
      await panel(`not judged: ${JSON.stringify(changes)}`, { now: tried(), ...changes }, '.verdict', taken);
    await panel('the run of another challenge', { now: tried() }, '.verdict', `${taken}; state.now.challenge = null`);
    harness.note(
      'guesses',
      await harness.run("['-1', '0', '100', '101', '', '7.5'].map(web['play/state'].parseGuess)"),
    );
    await harness.pin('play');
  });
});
