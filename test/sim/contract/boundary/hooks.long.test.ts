/** The compiler lists the functions of the contract, so a new one fails here until the boundary has a rule for it. */
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { API, SignatureKind, TypeFlags } from 'typescript/sync';
import { expect, test } from 'vitest';
import { guardSystem } from '../../../../sim/contract/boundary/system.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';

/**
 * The engine checks state machines, and the log is the boundary's own. A role's other parts join the
 * system's, and `withoutLedger` is a whole system.
 */
const UNGUARDED = ['roles', 'modification', 'warningLog', 'withoutLedger'];
const ANY_NAME = 'some name';

/** The keys that lead to each function in a type. */
function listHooks(type, checker, keys: readonly (string | number)[] = []): (string | number)[][] {
  if (type.flags & TypeFlags.Union) return type.getTypes().flatMap((each) => listHooks(each, checker, keys));
  if (
    !(type.flags & (TypeFlags.Object | TypeFlags.Intersection)) ||
    UNGUARDED.includes(keys[keys[0] === 'builtIn' ? 1 : 0])
  )
    return [];
  // `fuzz` itself makes the `syntax` of a property.
  if (keys.at(-1) === 'syntax') return [];
  if (checker.getSignaturesOfType(type, SignatureKind.Call).length > 0) return [[...keys]];
  const name = type.getSymbol()?.name ?? '';
  if (name.startsWith('Zod')) return [];
  if (name.endsWith('Array')) return listHooks(checker.getTypeArguments(type)[0], checker, [...keys, 0]);
  return [
    ...checker.getPropertiesOfType(type).map((member) => [member.name, checker.getTypeOfSymbol(member)]),
    ...checker.getIndexInfosOfType(type).map(({ valueType }) => [ANY_NAME, valueType]),
  ].flatMap(([key, part]) => listHooks(part, checker, [...keys, key]));
}

function listHooksOfContract() {
  const folder = temporaryFolder();
  const [file, config] = [join(folder, 'types.ts'), join(folder, 'tsconfig.json')];
  const from = (name: string) => `import(${JSON.stringify(resolve(`sim/contract/${name}.ts`))})`;
  const types = `${from('protocol-types')}.ProtocolTypes`;
  const parts = `${from('define-system')}.SystemParts<${types}, unknown, unknown, unknown>`;
  writeFileSync(file, `export declare const system: ${from('system')}.System | ${parts};`);
  const compilerOptions = { strict: true, module: 'preserve', target: 'es2023', allowImportingTsExtensions: true };
  writeFileSync(config, JSON.stringify({ compilerOptions, files: [file] }));
  const api = new API({ cwd: folder });
  try {
    const [{ checker, program }] = api.createSnapshot({ openProjects: [config] }).getProjects();
    const [system] = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)));
    return listHooks(checker.getTypeOfSymbol(system), checker);
  } finally {
    api.close();
  }
}

/** Without these, the boundary leaves out the object that has the hook. */
const REQUIRED = { operations: [], metric: '', check() {} };

function isGuarded(keys: readonly (string | number)[]): boolean {
  const hook = () => {};
  const parts = keys.reduceRight(
    (inner, key, i) => (key === 0 ? [inner] : { ...(i > 0 && i === keys.length - 1 && REQUIRED), [key]: inner }),
    hook,
  );
  const guarded = keys.reduce((part, key) => part?.[key], guardSystem({ roles: {}, ...parts }));
  return typeof guarded === 'function' && guarded !== hook;
}

test('the boundary has a rule for each function of the contract', () => {
  const hooks = listHooksOfContract();
  expect(hooks).toEqual(
    expect.arrayContaining([['scene'], ['metrics', ANY_NAME, 'gauge'], ['messages', ANY_NAME, 'text']]),
  );
  expect(hooks.filter((keys) => !isGuarded(keys))).toEqual([]);
  expect(isGuarded(['judge', 'unknownHook'])).toBe(false);
});
