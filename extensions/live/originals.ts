/** How people talked to the five original programs: their routes, texts, folders and menu. */

import type { Kinded } from '../../sim/contract/protocol-types.ts';
import type { System } from '../../sim/contract/system.ts';
import type { ClientAction } from '../../sim/scenario/live-log.ts';
import type { TextFormat } from './endpoint.ts';
import { HttpError } from './http.ts';

/** An operation with its arguments as in a scenario. */
export interface OperationCall {
  readonly operation: string;
  readonly args: unknown;
  /** The name of the process that gets it; default: the one that was asked. */
  readonly target?: string;
}

/** `target` is the name of a process; default: the one that was asked. `via` is `host:port`. */
export interface ActionCall {
  readonly action: ClientAction;
  readonly target?: string;
  readonly via?: string;
}

/** @param given the `<parts>` of the path, and the parameters of the query. */
export type Route = (given: Readonly<Record<string, string>>, body: unknown) => OperationCall | ActionCall | 'status';

/** By method and path. The first match wins. */
export type Routes = Readonly<Record<string, Route>>;

export interface MenuItem {
  readonly label: string;
  readonly operation: string;
  /** The arguments that the user is asked for. */
  readonly asks?: readonly string[];
  readonly args?: object;
}

/** What a change in a shared folder means to a process of this role. */
export interface FolderMeaning {
  readonly role: string;
  /** What matters of a file. `sha256` is empty unless its content does, and `bytes` is 0 if only its name does. */
  readonly reads: 'name' | 'size' | 'content';
  add(file: { readonly name: string; readonly bytes: number; readonly sha256: string }): OperationCall;
  /** The kind of the outcome of `add` if it has succeeded. */
  readonly addedKind: string;
  /** Missing if the system cannot delete a file. Then `add` must replace one. */
  remove?(name: string): OperationCall;
  /** The `sha256` of the process's file of this name; undefined if it has none. `remove` needs it. */
  findHash?(state: unknown, name: string): string | undefined;
}

export interface Original {
  /** By role. */
  readonly routes?: Readonly<Record<string, Routes>>;
  readonly textFormat?: TextFormat;
  readonly folder?: FolderMeaning;
  readonly menu?: readonly MenuItem[];
}

const call = (operation: string, args: unknown = {}): OperationCall => ({ operation, args });
const ids = (list = '') => ({ resources: list.split(',').filter((id) => id !== '') });

function nameIn(body: unknown): string {
  const { name } = (body ?? {}) as { readonly name?: unknown };
  if (typeof name === 'string') return name;
  throw new HttpError(400, 'expected the name of a node: {"name": "node-1"}');
}

/** Every process of any system has these. */
export const GENERAL_ROUTES: Routes = {
  'GET /': () => 'status',
  'POST /op/<operation>': ({ operation }, body) => call(operation, body),
  'POST /leave': () => ({ action: 'leave' }),
  'POST /crash/<name>': ({ name }) => ({ action: 'crash', target: name }),
  'POST /restart/<name>': ({ name }) => ({ action: 'restart', target: name }),
};

const supernode: Original = {
  routes: {
    node: {
      'GET /node/health': () => 'status',
      'GET /node/resources': () => call('list'),
      'GET /node/resources/find': ({ hash_ids }) => call('findMany', ids(hash_ids)),
      'GET /node/resources/<id>': ({ id }) => call('find', { id }),
    },
    supernode: {
      // The index must agree with the nodes, so the named node sends its own registration.
      'POST /supernode/register': (_, body) => ({ ...call('register'), target: nameIn(body) }),
      'GET /supernode/search': ({ hash_ids }) => call('searchMany', ids(hash_ids)),
      'GET /supernode/search/<id>': ({ id }) => call('search', { id }),
      'GET /supernode/alive': () => call('alive'),
      'GET /supernode/xxx': () => call('evaluate'),
    },
  },
  textFormat: {
    group: 'supernodes',
    encode: (message) => (message.kind === 'wire' ? (message as Kinded & { readonly text: string }).text : null),
    decode: (text) => (/^[^;]{1,255};2[012];[^\n]+\n?$/.test(text) ? { kind: 'wire', text: text.trimEnd() } : null),
  },
  folder: {
    role: 'node',
    reads: 'content',
    add: ({ name, sha256 }) => call('addResource', { resource: name, content: `urn:sha256:${sha256}` }),
    addedKind: 'added',
    remove: (resource) => call('removeResource', { resource }),
    findHash: ({ resources }: { resources: readonly { name: string; id: string }[] }, name) =>
      resources.find((file) => file.name === name)?.id,
  },
};

const chord: Original = {
  routes: {
    peer: {
      'GET /joinNetwork/<ip>/<port>': ({ ip, port }) => ({ action: 'join', via: `${ip}:${port}` }),
      'GET /leaveNetwork': () => ({ action: 'leave' }),
      'GET /uploadFile/<name>': ({ name }) => call('upload', { file: name }),
      'GET /downloadFile/<name>': ({ name }) => call('download', { file: name }),
      'GET /printFTable': () => call('fingerTable'),
      'GET /printMyInfo': () => call('info'),
      'GET /printMyFiles': () => call('files'),
    },
  },
  folder: {
    role: 'peer',
    reads: 'size',
    add: ({ name, bytes }) => call('upload', { file: name, size: bytes, add: true }),
    addedKind: 'stored',
  },
};

const superpeer: Original = {
  routes: {
    peer: {
      'GET /download/<name>': ({ name }) => call('download', { resource: name }),
      'POST /upload/<name>': ({ name }) => call('upload', { resource: name }),
      'GET /resources': () => call('listResources'),
      'GET /superpeers': () => call('listSuperpeers'),
    },
  },
  folder: {
    role: 'peer',
    reads: 'name',
    add: ({ name }) => call('addResource', { resource: name }),
    addedKind: 'indexed',
    remove: (resource) => call('removeResource', { resource }),
    findHash: ({ resources }: { resources: readonly string[] }, name) => (resources.includes(name) ? '' : undefined),
  },
};

const news: Original = {
  menu: [
    { label: 'Log in', operation: 'login' },
    { label: 'Register', operation: 'register' },
    { label: 'List the areas', operation: 'listAreas' },
    { label: 'Subscribe to an area', operation: 'subscribe', asks: ['area'] },
    { label: 'Unsubscribe from an area', operation: 'unsubscribe', asks: ['area'] },
    { label: 'List my subscriptions', operation: 'listSubscriptions' },
    { label: 'Read all news of an area', operation: 'read', asks: ['area'] },
    { label: 'Read the unread news of an area', operation: 'read', asks: ['area'], args: { unread: true } },
    { label: 'Publish news', operation: 'publish', asks: ['area', 'text'] },
    { label: 'Delete my news', operation: 'deleteNews', asks: ['area', 'text'] },
    { label: 'Add an area (administrators)', operation: 'addArea', asks: ['area'] },
    { label: 'Delete an area (administrators)', operation: 'deleteArea', asks: ['area'] },
    { label: 'Log out', operation: 'logout' },
  ],
};

const gossip: Original = {
  folder: {
    role: 'peer',
    reads: 'name',
    add: ({ name }) => call('addFile', { file: name }),
    addedKind: 'folder',
    remove: (file) => call('removeFile', { file }),
    findHash: ({ folder }: { folder: readonly string[] }, name) => (folder.includes(name) ? '' : undefined),
  },
};

const ORIGINALS = new Map(Object.entries({ supernode, chord, superpeer, news, gossip }));

/** Empty for any other system. */
export function originalOf({ name, modification }: Pick<System, 'name' | 'modification'>): Original {
  return ORIGINALS.get(modification?.base ?? name) ?? {};
}
