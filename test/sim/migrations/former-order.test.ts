import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { withFormerOrder } from '../../../sim/migrations/former-order.ts';
import { THIS_RELEASE } from '../../../sim/migrations/releases.ts';
import { loadStoredScenario } from '../../../sim/migrations/stored-scenario.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';

const text = 'system: gossip\nduration: 1s\nparticipants: { ana: , 50: { files: [a.txt] }, 10: }';
const originOf = (engine: string, overrides: readonly string[] = []) => ({
  engine,
  scenario: { file: 'a.yaml', text },
  seed: null,
  overrides,
});

test.each([
  ['0.22.0', [], ['10', '50', 'ana']],
  ['0.22.0', ['participants.20={}'], ['10', '20', '50', 'ana']],
  [THIS_RELEASE, [], ['ana', '50', '10']],
])('a run of %s with the overrides %j has the participants %j', (engine, overrides, names) => {
  const { stored, loaded } = loadStoredScenario(originOf(engine, overrides), { file: 'a.yaml', systems });
  const { participants } = loaded.plan;
  expect(participants.map(({ name }) => name)).toEqual(names);
  expect(participants.find(({ name }) => name === '50').settings.files).toEqual(['a.txt']);
  expect(withFormerOrder(stored)).toEqual(stored);
});

test("the migration does not hide a student's edit of the participants", () => {
  const { overrides } = withFormerOrder(originOf('0.22.0'));
  const { plan } = loadScenario(text.replace('10:', '20:'), { file: 'a.yaml', systems, overrides });
  expect(plan.participants.map(({ name }) => name)).toEqual(['20', '50', 'ana']);
});

test('a run whose participants were in order gets no override', () => {
  const overrides = ['participants={ 10: {}, 50: {}, ana: {} }'];
  expect(withFormerOrder(originOf('0.22.0', overrides)).overrides).toEqual(overrides);
});
