/** What clients can ask for. Missing arguments are drawn at random. */
import { z } from 'zod';
import { type OperationDraw, type OperationSpec, SetupError, settings } from '../../../sim/protocol.ts';
import type { NewsRow, Operation } from '../database/statements.ts';
import { get, has, keysOf, memberKey, newsOf } from '../database/tables.ts';
import type { Judged } from '../judge/state.ts';
import type { ClientBoot, NewsTypes } from '../types.ts';
import { zArea } from './participants.ts';

type Spec = OperationSpec<NewsTypes, Judged>;
type Draw = OperationDraw<NewsTypes, Judged>;
/** An id that no news has. */
const NO_NEWS = 0;

type Arguments = Readonly<Record<string, unknown>>;

function ofClients(
  plural: string,
  description: string,
  args: Readonly<Record<string, z.ZodType>>,
  make: (args: Arguments, draw: Draw) => Operation | null,
): Spec {
  return { plural, description, arguments: settings(args), issuable: ({ role }) => role === 'client', make };
}

const area = (description: string) => zArea.optional().describe(description);

/** An operation in the given area, or in one of the candidates; null if there is none. */
function within(
  { area }: Arguments,
  candidates: readonly string[],
  draw: Draw,
  build: (area: string) => Operation | null,
): Operation | null {
  if (typeof area === 'string') return build(area);
  return candidates.length === 0 ? null : build(candidates[draw.index(candidates.length)]);
}

function userOf({ world, issuer }: Draw): string {
  return (world.process(issuer).boot as ClientBoot).user;
}

function isAdministrator(draw: Draw): boolean {
  return get(draw.judged.tables.users, userOf(draw))?.admin === true;
}

function areasOf({ judged }: Draw): string[] {
  return keysOf(judged.tables.areas);
}

function subscribed(draw: Draw, yes: boolean): string[] {
  const user = userOf(draw);
  return areasOf(draw).filter((area) => has(draw.judged.tables.subscriptions, memberKey(area, user)) === yes);
}

export const OPERATIONS: Readonly<Record<string, Spec>> = {
  register: ofClients('registrations', 'Registers the client’s user, and logs the user in.', {}, () => ({
    kind: 'register',
  })),
  login: ofClients('logins', 'Logs the client’s user in.', {}, () => ({ kind: 'login' })),
  logout: ofClients('logouts', 'Logs the client’s user out.', {}, () => ({ kind: 'logout' })),
  listAreas: ofClients('area lists', 'Lists all areas.', {}, () => ({ kind: 'listAreas' })),
  listSubscriptions: ofClients('subscription lists', 'Lists the areas that the user has subscribed to.', {}, () => ({
    kind: 'listSubscriptions',
  })),
  addArea: ofClients(
    'new areas',
    'Adds an area. Only administrators may do this.',
    { area: area('Name of the new area. Default: made up, and only for administrators.') },
    (args, draw) => {
      if (typeof args.area === 'string') return { kind: 'addArea', area: args.area };
      return isAdministrator(draw) ? { kind: 'addArea', area: `area-${draw.judged.begun + 1}` } : null;
    },
  ),
  deleteArea: ofClients(
    'deleted areas',
    'Deletes an area with its news, subscriptions and assignment. Only administrators may do this.',
    { area: area('Name of the area. Default: drawn at random, and only for administrators.') },
    (args, draw) =>
      within(args, isAdministrator(draw) ? areasOf(draw) : [], draw, (area) => ({ kind: 'deleteArea', area })),
  ),
  subscribe: ofClients(
    'subscriptions',
    'Subscribes the user to an area.',
    { area: area('The area. Default: one that the user has not subscribed to.') },
    (args, draw) => within(args, subscribed(draw, false), draw, (area) => ({ kind: 'subscribe', area })),
  ),
  unsubscribe: ofClients(
    'unsubscriptions',
    'Ends a subscription.',
    { area: area('The area. Default: one that the user has subscribed to.') },
    (args, draw) => within(args, subscribed(draw, true), draw, (area) => ({ kind: 'unsubscribe', area })),
  ),
  read: ofClients(
    'readings',
    'Reads an area’s news.',
    {
      area: area('The area. Default: one that the user has subscribed to.'),
      unread: z.boolean().optional().describe('Only the news that the user has not read yet. Default: all news.'),
    },
    (args, draw) =>
      within(args, subscribed(draw, true), draw, (area) => ({ kind: 'read', area, unread: args.unread === true })),
  ),
  publish: ofClients(
    'publications',
    'Publishes news to an area.',
    {
      area: area('The area. Default: drawn at random.'),
      text: z.string().max(2000).optional().describe('The text. Default: a numbered text.'),
    },
    (args, draw) => {
      const text = typeof args.text === 'string' ? args.text : `news ${draw.judged.begun + 1}`;
      return within(args, areasOf(draw), draw, (area) => ({ kind: 'publish', area, text }));
    },
  ),
  deleteNews: ofClients(
    'deleted news',
    'Deletes a piece of news. Only its author may do this.',
    {
      area: area('The area. Default: one in which the user has published.'),
      text: z.string().optional().describe('The text of the news. Default: the text of one by the user.'),
      id: z.int().min(1).optional().describe('The number of the news in the database, if texts are not unique.'),
    },
    deleteNews,
  ),
};

/** Users choose by text; the service needs the number. */
function deleteNews(args: Arguments, draw: Draw): Operation | null {
  const { area: where, id, text } = args as { area?: string; id?: number; text?: string };
  if (id !== undefined && where === undefined) throw new SetupError('deleteNews: an id needs an area');
  if (id !== undefined && where !== undefined && text !== undefined)
    return { kind: 'deleteNews', area: where, id, text };
  const isChosen = id !== undefined || text !== undefined;
  const user = userOf(draw);
  const isMeant = (news: NewsRow) => (isChosen ? news.id === id || news.text === text : news.author === user);
  const meant = (area: string) => newsOf(draw.judged.tables, area).filter(isMeant);
  const candidates = areasOf(draw).filter((area) => meant(area).length > 0);
  return within(args, candidates, draw, (area) => {
    const news = meant(area);
    if (news.length > 0) {
      const { id, text } = isChosen ? news[0] : draw.random.pick(news);
      return { kind: 'deleteNews', area, id, text };
    }
    return isChosen ? { kind: 'deleteNews', area, id: id ?? NO_NEWS, text: text ?? null } : null;
  });
}
