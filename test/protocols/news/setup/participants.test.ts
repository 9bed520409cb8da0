/** A scenario names the users, areas and services of a deployment, and the names are used everywhere. */

import { describe, expect, test } from 'vitest';
import { news } from '../../../../protocols/news/index.ts';
import { systems } from '../../../../protocols/registry.ts';
import { type Participant, Simulation } from '../../../../sim/index.ts';
import { buildTranscript } from '../../../../sim/report/transcript.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import { FIRST } from '../../../support/protocols/first.ts';
import { problemsIn } from '../../../support/protocols/problems.ts';
import { configOf } from '../config.ts';

function load(text: string) {
  return loadScenario(text, { file: 'news.yaml', systems });
}

function played(text: string): Simulation {
  const loaded = load(text);
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems, text));
  const simulation = new Simulation(loaded.plan);
  simulation.run();
  return simulation;
}

/** Each process with its host, as `name on host`. */
function processes({ world }: Simulation): string[] {
  return Array.from({ length: world.size }, (_, address) => world.process(address)).map(
    ({ name, host }) => `${name} on ${host}`,
  );
}

const DEPLOYMENT = `system: news
duration: 20s
config: { areas: [ sport, política ] }
participants:
  ana: { registered: false }
  luis: { subscriptions: [ política ] }
  rosa: { admin: true }
  main: { role: agent, host: server }
  tables: { role: database, host: server }
  morning: { role: node, replicas: 2, host: server }
  evening: { role: node, replicas: [ laptop1, laptop2 ] }
`;

describe('a deployment', () => {
  test('has exactly the named processes, and its services can share a machine', () => {
    expect(processes(played(DEPLOYMENT)).sort()).toEqual([
      'ana on ana',
      'evening on evening',
      'evening-1 on laptop1',
      'evening-2 on laptop2',
      'luis on luis',
      'main on server',
      'morning on server',
      'morning-1 on server',
      'morning-2 on server',
      'rosa on rosa',
      'tables on server',
    ]);
  });

  test('answers with the names of users and areas, and with who answered', () => {
    const run = played(`${DEPLOYMENT}script:
  - { at: 5s, listAreas: { node: ana } }
  - { at: 6s, register: { node: ana } }
  - { at: 7s, addArea: { node: ana, area: chess } }
  - { at: 8s, addArea: { node: rosa, area: chess } }
  - { at: 9s, publish: { node: ana, area: política, text: Elections in May } }
  - { at: 10s, read: { node: luis, area: política } }
  - { at: 11s, deleteNews: { node: luis, text: Elections in May } }
`);
    const { lines } = buildTranscript(run, { answers: 'all', only: [] });
    const conversation = lines.flatMap((line) =>
      line.kind === 'answer'
        ? [[`${line.at}: ${line.question}`, line.answer?.text, ...(line.answer?.table?.rows ?? [])]]
        : [],
    );
    const node = expect.stringMatching(/^(morning|evening): /);
    expect(conversation).toEqual([
      ['ana: list areas', 'main: refused: not logged in'],
      ['ana: register', 'main: logged in'],
      ['ana: add area chess', 'main: refused: not an administrator'],
      ['rosa: add area chess', 'main: done'],
      ['ana: publish "Elections in May" to política', node],
      ['luis: read all news of política', node, ['política', 'ana', 'Elections in May']],
      ['luis: delete "Elections in May" from política', expect.stringMatching(/: refused: not the author$/)],
    ]);
  });

  test('loses all services of a machine when it fails', () => {
    const { world } = played(`${DEPLOYMENT}faults: { at: 10s, crashHost: server }\n`);
    const down = ['main', 'tables', 'morning', 'morning-1', 'morning-2'];
    expect(down.filter((name) => world.named(name)?.status !== 'down')).toEqual([]);
    expect(world.named('evening-1')?.status).toBe('up');
  });

  test('has areas and newcomers with spaces in their names', () => {
    const run = played(`system: news
duration: 20s
config: { areas: [ Del Mundo, Del ] }
participants: { Ana María: }
script:
  - { at: 4s, join: { name: Juan José } }
  - { at: 6s, subscribe: { node: Juan José, area: Del Mundo } }
  - { at: 8s, publish: { node: Ana María, area: Del Mundo, text: Hello } }
  - { at: 9s, publish: { node: Ana María, area: Del, text: Not this one } }
  - { at: 10s, read: { node: Juan José, area: Del Mundo } }
`);
    const { lines } = buildTranscript(run, { answers: 'all', only: [] });
    const last = lines.findLast((line) => line.kind === 'answer');
    expect(last).toMatchObject({ at: 'Juan José', answer: { table: { rows: [['Del Mundo', 'Ana María', 'Hello']] } } });
  });

  test('has services at addresses, which share a machine', () => {
    const simulation = played(`system: news
duration: 1s
participants:
  agent: { role: agent, address: 10.0.0.1:8000 }
  one: { role: node, replicas: 1, address: 10.0.0.1:8005 }
  two: { role: node, replicas: [ 10.0.0.2 ], address: 10.0.0.1:8006 }
  database: { role: database, address: 10.0.0.2:5432 }
  ana: { address: 10.0.0.3:22 }
`);
    expect(processes(simulation).sort()).toEqual([
      'agent on 10.0.0.1',
      'ana on 10.0.0.3',
      'database on 10.0.0.2',
      'one on 10.0.0.1',
      'one-1 on 10.0.0.1',
      'two on 10.0.0.1',
      'two-1 on 10.0.0.2',
    ]);
  });

  test('gives newcomers other names', () => {
    const run = played(`system: news
duration: 20s
participants:
  user3: {}
  user4: { count: 2 }
  user5: {}
  morning: { role: node, replicas: 1 }
faults:
  - { at: 5s, scale: { users: 6 } }
  - { at: 6s, scale: { morning: 3 } }
  - { at: 7s, scale: { commission2: 1 } }
`);
    const names = processes(run).map((line) => line.split(' ')[0]);
    expect(names.slice(-7)).toEqual([
      'user5',
      'user6',
      'user7',
      'morning-2',
      'morning-3',
      'commission2',
      'commission2-1',
    ]);
  });
});

describe('what is not named', () => {
  test('is as the settings say', () => {
    const run = played(`system: news
duration: 1s
config: { services: 1, replicas: 1 }
participants: { ana: {} }
`);
    expect(processes(run).map((line) => line.split(' ')[0])).toEqual([
      'database',
      'agent1',
      'commission1',
      'commission1-1',
      'ana',
    ]);
  });
});

describe('a mistake is shown at its place', () => {
  test.each([
    ['ana: { subscriptions: [ chess ] }', '5:25', 'there is no area "chess"; expected some of: sport, politics'],
    ['ana: { registered: false, admin: true }', '5:22', 'only a registered user can be an administrator'],
    ['ana: { admin: yes please }', '5:17', 'found "yes please", expected true or false'],
    ['one: { role: node, replicas: 0 }', '5:32', 'found 0, expected a number of at least 1'],
    ['agent1: {}', '5:11', 'another process has the name "agent1"'],
    ['one: { count: 2, address: a:1 }', '5:29', 'one-1 has the same address: a:1'],
    ['tables: { role: database, count: 3 }', '5:11', 'there are at most two databases'],
    ['one: { role: broker }', '5:16', 'expected one of: client, agent, node, database'],
  ])('%s', (line, place, message) => {
    const text = `system: news\nduration: 1m\nconfig: { areas: [ sport, politics ] }\nparticipants:\n  ${line}\n`;
    const loaded = load(text);
    expect(loaded.ok ? 'no problem' : formatProblems(loaded.problems)).toContain(`news.yaml:${place}: `);
    expect(loaded.ok ? 'no problem' : formatProblems(loaded.problems)).toContain(message);
  });

  test.each([
    ['users: 3', 'users: found 3, but `participants` names 1'],
    ['administrators: 1', 'administrators: found 1, but `participants` names 0'],
    ['agents: 2', 'agents: found 2, but `participants` names 1'],
    ['standby: true', 'standby: true contradicts'],
    ['areas: [ sport, sport ]', 'areas: found sport twice'],
    ['areas: [ a|b ]', 'expected a name of at most 40 characters, without |'],
  ])('config: { %s }', (setting, message) => {
    const text = `system: news
duration: 1m
config: { ${setting} }
participants:
  ana: {}
  main: { role: agent }
  tables: { role: database }
`;
    const loaded = load(text);
    const problems = loaded.ok ? 'no problem' : formatProblems(loaded.problems);
    expect(problems).toMatch(/^news\.yaml:3:/);
    expect(problems).toContain(message);
  });
});

const { membership } = news;
const names = (specs: readonly { readonly name: string | null }[]) => specs.map(({ name }) => name);

describe('at the start', () => {
  function deployed(settings: object, named: Readonly<Record<string, readonly [string, object?]>> = {}, nodes = 2) {
    const participants = Object.entries(named).map(([name, [role, own = {}]]): Participant => {
      return { name, role, host: null, entry: name, settings: membership.participants![role].parse(own) };
    });
    const setup = { variant: 'described', nodes, participants };
    return news.configure(news.settings.parse(settings), news.variants.described.traits, setup);
  }

  test('there are twenty users with two subscriptions each, and the first is an administrator', () => {
    const { users, agents, commissions, databases } = configOf('described');
    expect(users.length).toBe(20);
    expect(names(agents)).toEqual(['agent1']);
    expect(names(commissions)).toEqual(['commission1', 'commission2']);
    expect(names(databases)).toEqual(['database']);
    expect(users[0]).toEqual({
      name: 'user1',
      host: null,
      admin: true,
      registered: true,
      subscriptions: ['sport', 'politics'],
    });
    expect(users[1].admin).toBe(false);
    expect(users[3].subscriptions).toEqual(['science', 'sport']);
  });

  test('`users` counts before `nodes`, and users have no more subscriptions than there are areas', () => {
    expect(deployed({}).users).toHaveLength(2);
    const { users } = deployed({ users: 3, administrators: 0, areas: 2, subscriptions: 5 });
    expect(users.map(({ admin, subscriptions }) => [admin, subscriptions.length])).toEqual(Array(3).fill([false, 2]));
  });

  test('areas have names up to the tenth, and then numbers', () => {
    expect(deployed({ areas: 12 }).areas.join(' ')).toBe(
      'sport politics culture science weather music travel film chess food area11 area12',
    );
  });

  test('named users have subscriptions only if the scenario says so', () => {
    const named = { ana: ['client'], ben: ['client', { subscriptions: [] }], eva: ['client'] } as const;
    const subscriptions = (settings: object) =>
      deployed(settings, { ...named, pia: ['client', { registered: false }] }).users.map((user) => user.subscriptions);
    expect(subscriptions({})).toEqual([[], [], [], []]);
    expect(subscriptions({ subscriptions: 1 })).toEqual([['sport'], [], ['culture'], []]);
  });

  test('a user who is not registered does not log in, and neither does any without autoLogin', () => {
    const openings = (settings: object) => {
      const config = deployed(settings, { ana: ['client'], pia: ['client', { registered: false }] });
      const setup = { nodes: null, participants: [], seed: '1', random: FIRST, absent: new Set<number>() };
      return membership.populate(config, setup).flatMap(({ boot }) => (boot.role === 'client' ? [boot.opening] : []));
    };
    expect([openings({}), openings({ autoLogin: false })]).toEqual([
      ['login', null],
      [null, null],
    ]);
  });

  test('numbers must agree with the participants, and names must be free', async () => {
    const databases = 'one: { role: database }, two: { role: database }';
    const scenarios = [
      'config: { users: 1, administrators: 1 }, participants: { ana: { admin: true } }',
      'config: { users: 2 }, participants: { ana: {} }',
      'config: { administrators: 2 }, participants: { ana: { admin: true }, ben: {} }',
      'config: { services: 1 }, participants: { one: { role: node } }',
      'config: { services: 2 }, participants: { one: { role: node } }',
      'config: { standby: false }, participants: { one: { role: database } }',
      `config: { standby: true }, participants: { ${databases} }`,
      'participants: { arbiter: {} }',
      'config: { standby: true }, participants: { arbiter: {} }',
      'participants: { commission2-3: {} }',
      'participants: { ana: { address: "a:1" }, ben: { address: "a:1" } }',
      'config: { areas: many }',
      'config: { areas: [a|b] }',
      'participants: { one: { role: node, replicas: many } }',
      'script: [{ at: 1s, join: { name: user1 } }]',
      'script: [{ at: 1s, join: { service: agent1 } }]',
      'script: [{ at: 1s, scale: { agent1: 2 } }]',
    ];
    await expect(problemsIn(news, scenarios)).toMatchFileSnapshot('testdata/deployments.txt');
  });
});
