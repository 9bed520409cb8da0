/** Forms of modules. Each first file exports `result`; Node says which value is right. */
import { pathToFileURL } from 'node:url';
import { type Files, writeProgram } from '../../../support/cli/write-program.ts';
import { runInNode } from './harness.ts';

/** `attempt` gives a value, or the type of the error. `log` is shared by the files of a form. */
const HELPERS = `export const log = [];
  export function attempt(read) { try { return read() } catch (error) { return error.name } }`;
const USE = `import { attempt, log } from './helpers.mjs';`;

/** The first text is `a.mjs`, the next `b.mjs`, and so on. */
export function modules(texts: readonly string[], others: Files = {}): Files {
  const files = texts.map((text, i) => [`${String.fromCharCode(97 + i)}.mjs`, `${USE}${text}`]);
  return { ...Object.fromEntries(files), 'helpers.mjs': HELPERS, ...others };
}

const ASSIGNMENTS = [
  'x = 7',
  'x++',
  'x ||= 7',
  '({ x } = { x: 7 })',
  '[...x] = [7]',
  'for (x of [7]);',
  'for (x in { k: 1 });',
];
const DEFAULTS = [
  ...['function () {}', 'async function /* ( */ * () {}', 'function f() {}', 'class {}', 'class C {}', '() => log'],
  ...['(function () {});', '(1, attempt)', 'attempt', '/* default */\n{ name: log }'],
];
const SHADOWS = [
  ...['((x) => x)(2)', '(({ y: [x = 2] }) => x)({ y: [] })', '(function x() { return typeof x })()'],
  ...[
    '(() => { { var x = 2 } return x })()',
    '(() => { { let x = 2 } return x })()',
    '((y = x) => { var x = 2; return y })()',
  ],
  ...['(() => { try { throw 2 } catch (x) { return x } })()', '(() => { for (const x of [2]) return x })()'],
  ...['(() => { switch (x) { case 1: let x = 2; return x } })()', '(() => { return typeof x; function x() {} })()'],
  ...[
    '(class x { static y = typeof x }).y',
    '(class { static { var x = 2 } static x = x }).x',
    '{ x, [x]: { x: 3 }.x }',
  ],
  ...['(({ y = x, [x]: z }) => [y, z])([4, 5])', '(() => { x: for (;;) break x; return typeof x })()'],
];
const REQUIRE = `import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);`;
const CONDITIONS = {
  'node_modules/p/package.json': JSON.stringify({
    exports: {
      '.': { import: './i.mjs', require: './r.js' },
      './sub/*': { types: './none', default: './*.js' },
      './platform': { browser: './r.js', node: { import: './i.mjs' } },
      './sync': { 'module-sync': './i.mjs', default: './r.js' },
    },
  }),
  'node_modules/p/i.mjs': `export const kind = 'import'`,
  'node_modules/p/r.js': `exports.kind = 'require'`,
};

/** These forms also give Node's values in an HTML file. */
export const PORTABLE_FORMS: Readonly<Record<string, Files>> = {
  ...Object.fromEntries(
    ASSIGNMENTS.map((assignment) => [
      `a live binding after ${assignment}`,
      modules([
        `import { x, set } from './b.mjs'; import * as c from './c.mjs'; set(); export const result = [x, c.x, c.y, c.z, c.default]`,
        `let x = 0; export { x }; export function set() { ${assignment} }`,
        `import { x } from './b.mjs'; export { x as y }; export { x as z } from './b.mjs'; export * from './b.mjs'; export default x`,
      ]),
    ]),
  ),
  ...Object.fromEntries(
    DEFAULTS.map((value) => [
      `export default ${value}`,
      modules([`import b from './b.mjs'; export const result = [typeof b, b.name]`, `export default ${value}`]),
    ]),
  ),
  'declarations, patterns and string names': modules([
    `import * as b from './b.mjs'; import { 'a b' as s } from './b.mjs'; export const result = [{ ...b }, s]`,
    `export const { p, q: [r = 2], ...rest } = { p: 1, q: [], z: 3 }, t = 4; export var u = 5; export { t as 'a b', u as default }`,
  ]),
  'shadowed imports': modules([
    `import { x } from './b.mjs'; export const result = [${SHADOWS}]`,
    'export const x = 1',
  ]),
  'calls, tags and constructors': modules([
    `import { f, C } from './b.mjs'; import * as b from './b.mjs'
     const first = f
     f()
     export const result = [f(), f?.(), f\`\`, new C, new C(f()), new b.C(2), new (class extends C {})(3), typeof this]`,
    'export function f() { return typeof this } export class C { constructor(x = 1) { this.x = x } }',
  ]),
  'hoisted imports': modules([
    `log.push(x); import { x } from './b.mjs'; export { log as result }`,
    `log.push('b'); export const x = 1`,
  ]),
  'hoisted functions in a cycle': modules([
    `import './b.mjs'; import { g } from './c.mjs'; export default function () { return g() } export const result = log; await 0`,
    `import f from './a.mjs'; log.push(f())`,
    'export function g() { return 1 }',
  ]),
  'star exports: shadowed, ambiguous, cyclic, and without default': modules([
    `import * as b from './b.mjs'; export const result = [Object.keys(b), b.own, b.c.default]`,
    `export * from './c.mjs'; export * from './d.mjs'; export * as c from './c.mjs'; export const own = 1`,
    `export * from './b.mjs'; export const own = 2, both = 2, same = 2; export default 2`,
    `export const both = 3; export { same } from './c.mjs'`,
  ]),
  'a top-level await using without another await': modules([
    `import './b.mjs'; export const result = log`,
    `await using resource = { async [Symbol.asyncDispose]() { log.push('disposed') } }; log.push('used')`,
  ]),
  'a top-level using': modules([
    `import './b.mjs'; export const result = log`,
    `using resource = { [Symbol.dispose]() { log.push('disposed') } }; log.push('used')`,
  ]),
  'await using in the head of a top-level loop': modules([
    `for (await using _ of [{ async [Symbol.asyncDispose]() { log.push(1) } }]); export const result = log`,
  ]),
  'top-level await and import()': modules([
    `import * as b from './b.mjs'; export const result = [b.x, b === await import('./b.mjs')]`,
    'export let x = 0; for await (x of [1, 2]);',
  ]),
  'a module that throws runs once': modules([
    `for (const i of [1, 2]) for (const load of [() => import('./b.mjs'), () => import('./c.mjs')]) await load().catch((e) => log.push(e));
     export const result = log`,
    `log.push('b'); throw 1`,
    `import './d.mjs'; log.push('c')`,
    `log.push('d'); await 0; throw 2`,
  ]),
  'own variables with the names of CommonJS': modules([
    'const exports = 1, module = 2; function require() { return 3 } export const result = [exports, module, require()]',
  ]),
  'default and named imports of CommonJS': modules(
    [
      `import b, { x } from './b.cjs'; import c from './c.cjs'; export const result = [b, x, c(), (await import('./b.cjs')).default]`,
    ],
    { 'b.cjs': 'exports.__esModule = true; exports.default = 1; exports.x = 2', 'c.cjs': 'module.exports = () => 3' },
  ),
  'star exports of CommonJS': modules(
    [
      `import { x, y } from './b.mjs'; export const result = [x, y]`,
      `export * from './x.cjs'; export * from './y.cjs'`,
    ],
    { 'x.cjs': 'exports.x = 1', 'y.cjs': 'exports.y = 2' },
  ),
  'require of an ES module': modules(
    [`export { default as result } from './r.cjs'`, 'export let x = 1; export default () => x++'],
    {
      'r.cjs': `const b = require('./b.mjs'); b.default(); module.exports = [b.x, b.__esModule]`,
    },
  ),
  JSON: modules([`import * as j from './j.json' with { type: 'json' }; export const result = { ...j }`], {
    'j.json': '{ "x": 1 }',
  }),
  'the conditions import and require, and patterns': modules(
    [`import r from './r.cjs'; export const result = await r`],
    {
      'r.cjs': `module.exports = import('p').then((p) => [p.kind, require('p').kind, require('p/sub/r').kind])`,
      ...CONDITIONS,
    },
  ),
  'self-reference and private imports': modules(
    [`import { x } from 'own'; import { kind } from '#p'; export const result = [x, kind]`, 'export const x = 1'],
    {
      'package.json': '{ "name": "own", "exports": { "import": "./b.mjs" }, "imports": { "#p": "p" } }',
      ...CONDITIONS,
    },
  ),
};

/** An HTML file differs here; `docs/reference/web-ui.md` says how. */
export const REALM_FORMS: Readonly<Record<string, Files>> = {
  'the temporal dead zone': modules([
    `import './b.mjs'; export let x = 1; export var y = 1; export default 1; export const result = log`,
    `import d, { x, y } from './a.mjs'; log.push(attempt(() => x), attempt(() => y), attempt(() => typeof d))`,
  ]),
  'read-only imports and namespace objects': modules([
    `import { x } from './b.mjs'; import * as b from './b.mjs';
     export const result = [() => x = 2, () => x++, () => x += 1, () => ({ x } = {}), () => b.x = 2, () => b.y = 2, () => delete b.x,
       () => Object.getPrototypeOf(b), () => b[Symbol.toStringTag], () => '__esModule' in b].map(attempt)`,
    'export let x = 1',
  ]),
  'a sibling does not wait for a top-level await': modules([
    `import './b.mjs'; import './c.mjs'; export const result = log`,
    'log.push(1); await new Promise((done) => setTimeout(done)); log.push(3)',
    'log.push(2)',
  ]),
  'a missing export or module': modules([
    `export const result = [await import('./b.mjs').catch((e) => e.name), await import('absent').catch((e) => e.code), log]`,
    `import { x } from './c.mjs'`,
    'log.push(1)',
  ]),
  'named imports of CommonJS are copies': modules(
    [`import b, { x } from './b.cjs'; b.x++; export const result = [x, b.x]`],
    {
      'b.cjs': 'exports.x = 1',
    },
  ),
  'require of a top-level await': modules([
    `${REQUIRE} export let result; try { require('./b.mjs') } catch (e) { result = e.code }`,
    'await 0',
  ]),
  'createRequire, module.parent and require.cache': modules(
    [
      `import M from 'module'; const load = M.createRequire(import.meta.url), first = load('./b.cjs'), second = load('./b.cjs');
       delete load.cache[load.resolve('./b.cjs')]; export const result = [first, first === second, first === load('./b.cjs')]`,
    ],
    { 'b.cjs': 'module.exports = [!module.parent, module.loaded, this === exports]' },
  ),
  'the type of a package decides on strict mode': modules(
    [`import './m/s.js'; import './s.cjs'; export const result = modes`],
    {
      'm/package.json': '{ "type": "module" }',
      'm/s.js': 'globalThis.modes = [typeof this, typeof function () { return this }()]',
      's.cjs': 'modes.push(typeof this, typeof function () { return this }())',
    },
  ),
  'the conditions node and module-sync': modules(
    [`import * as a from 'p/platform'; import * as b from 'p/sync'; export const result = [a.kind, b.kind]`],
    CONDITIONS,
  ),
  'built-in modules': modules([
    `import E, { EventEmitter } from 'events'; import * as p from 'node:path';
     export const result = [E === EventEmitter, p.join === p.default.join, p === await import('path')]`,
  ]),
};

/** Writes each form into a folder, with a `print.mjs` that prints its result. One Node runs them all. */
export function evaluateInNode(root: string, forms: Readonly<Record<string, Files>>) {
  const print = `import { result } from './a.mjs'; console.log(JSON.stringify(result))`;
  const files = Object.values(forms).map((form) => writeProgram(root, { 'print.mjs': print, ...form }));
  const lines = runInNode(
    writeProgram(root, { 'all.mjs': files.map((file) => `await import('${pathToFileURL(file)}');`).join('') }),
  );
  return new Map(Object.keys(forms).map((name, i) => [name, { file: files[i], printed: lines[i] }]));
}
