/**
 * Small projects, and what their first file prints in tsx, or in Node if it is JavaScript. Peerscope has three loaders:
 * for `hosted` code, for the module of a user's `own` systems, and for that module in a web `page`.
 */
import type { Files } from '../../support/cli/write-program.ts';

export type Loader = 'hosted' | 'own' | 'page';

interface Form {
  readonly files: Files;
  readonly prints: string;
  /** What a loader prints instead. The manual must name each such difference that is no error. */
  readonly differs?: Partial<Record<Loader, string>>;
  /** The module of a system is no main program, and a page has neither Node's modules nor source lines. */
  readonly notIn?: readonly Loader[];
}

export const ERROR = 'an error';

const ES_MODULES = { 'package.json': '{ "type": "module" }' };
/** Defines `line()`, which gives the line of its call. */
const LINE = "const line = (..._: any[]) => /main\\.ts:(\\d+)/.exec(new Error().stack!.split('\\n')[2])![1];\n";

export const FORMS: Readonly<Record<string, Form>> = {
  // Which file an import means
  "the folder '.'": {
    files: {
      'main.ts': "import {b} from './lib/b';console.log(b)",
      'lib/b.ts': "import {a} from '.';export const b=a+1",
      'lib/index.ts': 'export const a=1',
    },
    prints: '2',
  },
  "the folder '..'": {
    files: {
      'main.ts': "import {b} from './lib/x/b';console.log(b)",
      'lib/x/b.ts': "import {a} from '..';export const b=a+1",
      'lib/index.ts': 'export const a=1',
    },
    prints: '2',
  },
  'a folder with a file of its name beside it': {
    files: {
      'main.js': "console.log(require('./lib/'))",
      'lib.js': 'module.exports=1',
      'lib/index.js': 'module.exports=2',
    },
    prints: '2',
  },
  "the folder './'": {
    files: {
      'main.js': "console.log(require('./raft/log'))",
      'raft/log.js': "module.exports=require('./')",
      'raft.js': 'module.exports=1',
      'raft/index.js': 'module.exports=2',
    },
    prints: '2',
  },
  'compiled JavaScript beside its source': {
    files: {
      'main.js': "console.log(new (require('./c').C)(5).q)",
      'c.ts': 'export class C { q = this.n / 2; constructor(private n: number) {} }',
      'c.js': 'exports.C=class{constructor(n){this.n=n;this.q=this.n/2}}',
    },
    prints: '2.5',
    differs: { page: 'NaN' },
  },
  'a .js file beside the .ts file that an import means': {
    files: {
      'main.ts': "import {a} from './a.js';console.log(a)",
      'a.ts': 'export const a="new"',
      'a.js': 'export const a="stale"',
      ...ES_MODULES,
    },
    prints: 'new',
    differs: { hosted: 'stale', own: 'stale', page: 'stale' },
  },
  'a folder with an index.js': {
    files: { 'main.ts': "import {a} from './lib';console.log(a)", 'lib/index.js': 'export const a=1', ...ES_MODULES },
    prints: '1',
  },
  'a folder with a main file': {
    files: {
      'main.ts': "import {a} from './lib';console.log(a)",
      'lib/package.json': '{"main":"x.js"}',
      'lib/x.js': 'exports.a=1',
    },
    prints: '1',
  },
  'a folder with a main file and an index.ts': {
    files: {
      'main.ts': "import {a} from './lib';console.log(a)",
      'lib/package.json': '{"type":"module","main":"x.js"}',
      'lib/x.js': 'export const a="main"',
      'lib/index.ts': 'export const a="index"',
      ...ES_MODULES,
    },
    prints: 'index',
    differs: { page: 'main' },
  },
  '.mjs for an .mts file': {
    files: { 'main.ts': "import {a} from './a.mjs';console.log(a)", 'a.mts': 'export const a:number=1', ...ES_MODULES },
    prints: '1',
  },
  'a name with a dot': {
    files: {
      'main.ts': "import {a} from './a.service';console.log(a)",
      'a.service.ts': 'export const a=1',
      ...ES_MODULES,
    },
    prints: '1',
  },
  'a folder with # in its name': {
    files: { 'c#/main.ts': "import {a} from './a';console.log(a)", 'c#/a.ts': 'export const a=1', ...ES_MODULES },
    prints: '1',
  },
  'a private import of .js that means .ts': {
    files: {
      'main.ts': "import {a} from '#lib/a.js';console.log(a)",
      'lib/a.ts': 'export const a=1',
      'package.json': '{"type":"module","imports":{"#lib/*":"./lib/*"}}',
    },
    prints: '1',
  },
  'a private import of a .ts file': {
    files: {
      'main.ts': "import {a} from '#a';console.log(a)",
      'a.ts': 'export const a=1',
      'package.json': '{"type":"module","imports":{"#a":"./a.ts"}}',
    },
    prints: '1',
  },
  'a package.json with a byte order mark': {
    files: {
      'main.js': "import {a} from '#a';console.log(a)",
      'a.js': 'export const a=1',
      'b.cjs': 'exports.a=2',
      'package.json': '\uFEFF{"type":"module","imports":{"#a":{"import":"./a.js","require":"./b.cjs"}}}',
    },
    prints: '1',
  },
  'the own package by its name': {
    files: {
      'main.ts': "import {a} from 'me/a';console.log(a)",
      'a.ts': 'export const a=1',
      'package.json': '{"name":"me","type":"module","exports":{"./a":"./a.js"}}',
    },
    prints: '1',
  },
  baseUrl: {
    files: {
      'main.ts': "import {a} from 'lib/a';console.log(a)",
      'src/lib/a.ts': 'export const a=1',
      'tsconfig.json': '{"compilerOptions":{"baseUrl":"src"}}',
      ...ES_MODULES,
    },
    prints: '1',
  },
  'an alias of .js that means .ts': {
    files: {
      'main.ts': "import {a} from '@/a.js';console.log(a)",
      'src/a.ts': 'export const a=1',
      'tsconfig.json': '{"compilerOptions":{"paths":{"@/*":["./src/*"]}}}',
      ...ES_MODULES,
    },
    prints: '1',
  },
  'an alias of a folder with an index.js': {
    files: {
      'main.ts': "import {a} from '@/lib';console.log(a)",
      'src/lib/index.js': 'export const a=1',
      'tsconfig.json': '{"compilerOptions":{"paths":{"@/*":["./src/*"]}}}',
    },
    prints: '1',
    differs: { hosted: ERROR, own: ERROR, page: ERROR },
  },
  'a file of a package, without its extension': {
    files: {
      'main.ts': "import a from 'p/chunk';console.log(a)",
      'node_modules/p/package.json': '{}',
      'node_modules/p/chunk.js': 'module.exports=1',
      ...ES_MODULES,
    },
    prints: '1',
  },
  'a package for import and require': {
    files: {
      'main.ts': "import a from 'p';console.log(a)",
      'node_modules/p/package.json': '{"exports":{"import":"./a.mjs","require":"./a.cjs"}}',
      'node_modules/p/a.mjs': 'export default "import"',
      'node_modules/p/a.cjs': 'module.exports="require"',
      ...ES_MODULES,
    },
    prints: 'import',
  },
  'a package in TypeScript': {
    files: {
      'main.ts': "import {a} from 'p';console.log(a)",
      'node_modules/p/package.json': '{"type":"module","exports":"./index.ts"}',
      'node_modules/p/index.ts': "export * from './a.js'",
      'node_modules/p/a.ts': 'export const a:number=1',
      ...ES_MODULES,
    },
    prints: '1',
  },
  'a package with its sources': {
    files: {
      'main.ts': "import a from 'p';console.log(a)",
      'node_modules/p/package.json': '{}',
      'node_modules/p/index.js': "module.exports=require('./a')",
      'node_modules/p/index.ts': 'export default "source"',
      'node_modules/p/a.js': 'module.exports="compiled"',
      'node_modules/p/a.ts': 'export = "source"',
      ...ES_MODULES,
    },
    prints: 'compiled',
  },
  'createRequire in two versions of a package': {
    files: {
      'main.mjs': "import a from 'p';import b from 'q';console.log(a,b)",
      'node_modules/p/package.json': '{"type":"module","main":"i.js","version":"1"}',
      'node_modules/p/i.js':
        "import {createRequire} from 'module';const require=createRequire(import.meta.url);export default require('./package.json').version",
      'node_modules/q/node_modules/p/package.json': '{"type":"module","main":"i.js","version":"2"}',
      'node_modules/q/node_modules/p/i.js':
        "import {createRequire} from 'module';const require=createRequire(import.meta.url);export default require('./package.json').version",
      'node_modules/q/package.json': '{"type":"module","main":"i.js"}',
      'node_modules/q/i.js': "export {default} from 'p'",
    },
    prints: '1 2',
    differs: { hosted: '2 2' },
    notIn: ['page'],
  },

  // JSON
  'a JSON file without its extension': {
    files: { 'main.ts': "import c from './c';console.log(c.n)", 'c.json': '{"n":3}' },
    prints: '3',
  },
  'all imports of a JSON file, in CommonJS': {
    files: {
      'main.ts': "import c,{n} from './c.json'; import * as d from './c.json';console.log(c.n,n,d.n)",
      'c.json': '{"n":3}',
    },
    prints: '3 3 3',
  },
  'a key of a JSON file': {
    files: { 'main.ts': "import {n} from './c.json';console.log(n)", 'c.json': '{"n":3}', ...ES_MODULES },
    prints: '3',
  },
  'all keys of a JSON file': {
    files: { 'main.ts': "import * as c from './c.json';console.log(c.n)", 'c.json': '{"n":3}', ...ES_MODULES },
    prints: '3',
  },
  'JSON whose keys are no names, or that is no object': {
    files: {
      'main.ts':
        "import c from './c.json';import d from './d.json';import e from './e.json';console.log(JSON.stringify([c,d,e]))",
      'c.json': '{"default":1,"a-b":2,"class":3}',
      'd.json': '[1]',
      'e.json': 'null',
      ...ES_MODULES,
    },
    prints: '[{"default":1,"a-b":2,"class":3},[1],null]',
  },
  'import() of a JSON file': {
    files: {
      'main.mjs': "const m=await import('./c.json',{with:{type:'json'}});console.log(m.default.n)",
      'c.json': '{"n":3}',
    },
    prints: '3',
  },

  // Imports and exports
  'an import of types without "type"': {
    files: {
      'main.ts': "import {T,v} from './t';import {U} from './absent';const a:T|U=v;console.log(a)",
      't.ts': 'export type T=number;export const v=1',
      ...ES_MODULES,
    },
    prints: '1',
  },
  'a re-export of a type without "type"': {
    files: {
      'main.ts': "import {v} from './all';console.log(v)",
      'all.ts': "export {T,v} from './t'",
      't.ts': 'export type T=number;export const v=1',
    },
    prints: '1',
    differs: { own: ERROR },
  },
  'import = and export =': {
    files: {
      'main.ts': "import a = require('./a'); import E = require('events'); console.log(a(), typeof E)",
      'a.ts': 'function f(){return 1} export = f',
    },
    prints: '1 function',
    differs: { own: ERROR },
    notIn: ['page'],
  },
  'an import of a name that is not exported': {
    files: {
      'main.ts': "import {QUORUM} from './a.js';console.log(1>=QUORUM)",
      'a.ts': 'export const quorum=1',
      ...ES_MODULES,
    },
    prints: ERROR,
    differs: { hosted: 'false' },
  },
  'an export of CommonJS that changes': {
    files: {
      'main.ts': "import {n,inc} from './a';inc();console.log(n)",
      'a.js': 'exports.n=0;exports.inc=()=>exports.n++',
    },
    prints: '1',
    differs: { own: '0' },
  },
  'the fields of "module"': {
    files: {
      'main.js': "exports.a=1;console.log(require('./b').v,module.id,typeof module.require)",
      'b.js': "exports.v=require('./main').a",
    },
    prints: '1 . function',
    differs: { hosted: '1 undefined undefined' },
    notIn: ['own', 'page'],
  },
  'module.parent in TypeScript': {
    files: {
      'main.ts': "import {a} from './a';export const b=1; console.log(require.main===module,!module.parent,a)",
      'a.ts': 'export const a=[require.main===module,!module.parent].join()',
    },
    prints: 'true true false,false',
    differs: { hosted: 'true true false,true' },
    notIn: ['own', 'page'],
  },

  // Namespaces and enums
  'a namespace that extends a class or an enum': {
    files: {
      'main.ts': "import {A,E} from './a';console.log(A.k,new A().v,E.p(),E.X)",
      'a.ts':
        'export class A{v=A.k} export namespace A{export const k=2} export enum E{X} export namespace E{export const p=()=>3}',
    },
    prints: '2 2 3 0',
  },
  'a nested namespace, and its alias': {
    files: {
      'main.ts': 'namespace A.B{export let n=1;export function i(){n++}} import B=A.B; B.i();console.log(A.B.n)',
    },
    prints: '2',
  },
  'a const enum in a namespace': {
    files: {
      'main.ts': "import {N} from './t'; console.log(N.K.B)",
      't.ts': 'export namespace N{export const enum K{A,B}}',
    },
    prints: '1',
  },
  'a comment that looks like a namespace': {
    files: { 'main.ts': '// the module foo { bar }\nconst a:number=1; if(a){console.log(a)}' },
    prints: '1',
  },
  'the name of a class that hides another in a namespace': {
    files: {
      'main.ts':
        "class Vote{} namespace M{export class Vote{} export class Error{} } try{throw new Error('x')}catch{} console.log(new M.Vote().constructor.name,new M.Error().constructor.name,Vote.name)",
    },
    prints: 'Vote Error Vote',
    differs: { hosted: 'Vote2 Error2 Vote', own: 'Vote2 Error2 Vote' },
  },
  'an enum with computed values': {
    files: { 'main.ts': "enum F{A=1<<0,B=1<<1,C=A|B,D='d'.length} const enum G{X=5,Y} console.log(F.C,F[3],G.Y)" },
    prints: '3 C 6',
  },
  'an enum in two parts': {
    files: {
      'main.ts': "import {E} from './e';console.log(E.A,E.B)",
      'e.ts': 'export enum E{A} export enum E{B=1}',
      ...ES_MODULES,
    },
    prints: '0 1',
    differs: { own: ERROR },
  },
  'an enum of computed strings': {
    files: { 'main.ts': "const p='x';enum E{A='a',B=A,C=`c`} console.log(Object.values(E).join())", ...ES_MODULES },
    prints: 'a,a,c',
    differs: { hosted: 'a,a,B,c,C', own: 'a,a,B,c,C' },
  },

  // Classes
  'abstract and declared members, and overloads': {
    files: {
      'main.ts':
        'abstract class A{abstract x:number; declare y:number; abstract f():void; g(a:string):void; g(a:any){} } class B extends A{get x(){return 2} f(){}} console.log(new B().x)',
    },
    prints: '2',
  },
  'a field that the base class sets, with an old target': {
    files: {
      'main.ts': 'class A{x:unknown;constructor(){this.x=1}} class B extends A{x!:number} console.log(new B().x)',
      'tsconfig.json': '{"compilerOptions":{"target":"ES2020"}}',
    },
    prints: '1',
    differs: { hosted: 'undefined', own: 'undefined', page: 'undefined' },
  },
  'a field that reads a parameter property, with an old target': {
    files: {
      'main.ts': 'class C { q = this.n / 2; constructor(private n: number) {} } console.log(new C(4).q)',
      'tsconfig.json': '{"compilerOptions":{"target":"ES2020"}}',
    },
    prints: '2',
    differs: { hosted: 'NaN', own: 'NaN', page: 'NaN' },
  },
  'the order of fields and parameter properties': {
    files: {
      'main.ts':
        'class C { b = 2; c?: number; constructor(public a: number) {} } console.log(Object.keys(new C(1)).join())',
      'tsconfig.json': '{"compilerOptions":{"target":"ES2022"}}',
      ...ES_MODULES,
    },
    prints: 'a,b,c',
    differs: { hosted: 'b,c,a', own: 'b,c,a' },
  },
  'a decorator': {
    files: {
      'main.ts':
        'function twice(m:any){return ()=>2*m()} class A{ @twice m(){return 2} } console.log(new A().m(),A.name)',
      'tsconfig.json': '{"compilerOptions":{"target":"ES2022"}}',
      ...ES_MODULES,
    },
    prints: '4 A',
    differs: { hosted: ERROR, own: ERROR, page: ERROR },
  },
  'an accessor field': {
    files: { 'main.ts': 'class A{ accessor x=1 } console.log(new A().x)' },
    prints: '1',
    differs: { hosted: ERROR, own: ERROR, page: ERROR },
  },
  'names that look like new syntax': {
    files: {
      'main.ts':
        "/** @param using an accessor x */\nconst using=1,accessor='@a';class A{accessor=2}\nconsole.log(using,accessor,new A().accessor)",
      ...ES_MODULES,
    },
    prints: '1 @a 2',
  },

  // Names and lines
  'modern types': {
    files: {
      'main.ts':
        "function f<const T>(a:T){return a} interface B<in out T>{a:T} export type * from './t'; const g=f<number>; console.log(g(<number>1) satisfies number)",
      't.ts': 'export type T=1',
      ...ES_MODULES,
    },
    prints: '1',
  },
  'names that hide others': {
    files: {
      'main.ts': 'class Vote{} function f(){class Vote{} const f=()=>1; return [Vote.name,f.name]} console.log(...f())',
      ...ES_MODULES,
    },
    prints: 'Vote f',
  },
  'the text of a function': {
    files: {
      'main.ts': 'function f(){const g=(a:number)=>a+1;return g(1)} console.log(new Function("return ("+f+")()")())',
      ...ES_MODULES,
    },
    prints: '2',
    differs: { page: ERROR },
  },
  'a name in the message of an error': {
    files: {
      'main.ts': 'const send=1;function f(send:any){send()} try{f(send)}catch(e:any){console.log(e.message)}',
      ...ES_MODULES,
    },
    prints: 'send is not a function',
    differs: { page: 'send2 is not a function' },
  },
  'the lines of statements': {
    files: {
      'main.ts': `${LINE}interface A {\n  a: 1;\n}\n\nconst a = line();\n// A comment.\nconsole.log(a,\n  line());`,
      ...ES_MODULES,
    },
    prints: '6 9',
    notIn: ['page'],
  },
  'the lines of expressions': {
    files: {
      'main.ts': `${LINE}const o = { line, self() { return this } }; let a, yes = true;\nif (yes)\n  a = line();\nconst b = o\n  .self()\n  .line();\nconst c = yes &&\n  line();\nconst d = () =>\n  line();\nconsole.log(\n  line(), a, b, c, d());`,
      ...ES_MODULES,
    },
    prints: '13 4 7 9 11',
    notIn: ['page'],
  },
  'the lines of statements beside a namespace': {
    files: {
      'main.ts': `${LINE}interface A {\n  a: 1;\n}\n\nconst a = line();\n// A comment.\nconsole.log(a,\n  line());\nnamespace N { export const n = 1 }`,
      ...ES_MODULES,
    },
    prints: '6 9',
    notIn: ['page'],
  },
  'the lines of expressions beside a namespace': {
    files: {
      'main.ts': `${LINE}const o = { line, self() { return this } }; let a, yes = true;\nif (yes)\n  a = line();\nconst b = o\n  .self()\n  .line();\nconst c = yes &&\n  line();\nconst d = () =>\n  line();\nconsole.log(\n  line(), a, b, c, d());\nnamespace N { export const n = 1 }`,
      ...ES_MODULES,
    },
    prints: '13 4 7 9 11',
    notIn: ['page'],
  },
  'the line of a returned value beside a namespace': {
    files: {
      'main.ts': `${LINE}function f(kind: string) {\n  switch (kind) {\n    case 'a':\n      return line();\n    default:\n      return (\n        line()\n      );\n  }\n}\nconsole.log(f('a'), f('b'));\nnamespace N { export const n = 1 }`,
      ...ES_MODULES,
    },
    prints: '5 8',
    differs: { hosted: '5 7', own: '5 7' },
    notIn: ['page'],
  },
  'the line after a template beside a namespace': {
    files: {
      'main.ts': `${LINE}const text = 'a\\nb\\nc' + \`\\n\\n\${1}\\n\`;\nconsole.log(line(), text.length);\nnamespace N { export const n = 1 }`,
      ...ES_MODULES,
    },
    prints: '3 9',
    notIn: ['page'],
  },
};
