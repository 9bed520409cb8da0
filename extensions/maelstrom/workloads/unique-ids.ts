/** Unique ids: any JSON value is an id, but none may be returned twice. */
import { anomalyOf, historyRule, nodeOf, okBody } from '../history.ts';
import { canonicalJson, clip } from '../json.ts';
import type { Request } from '../types.ts';
import { ANY, type Workload } from './workload.ts';

export const uniqueIds: Workload = {
  description: 'Nodes generate ids that are unique in the whole cluster.',
  operations: {
    generate: { description: 'Asks for a new id.', share: 1, fields: {}, response: { id: ANY }, draw: () => ({}) },
  },
  rules: {
    'unique ids': historyRule('No id is returned twice.', () => {
      const seen = new Map<string, Request>();
      return {
        end(request) {
          const body = okBody(request, 'generate');
          if (body === null) return null;
          const id = canonicalJson(body.id);
          const first = seen.get(id);
          seen.set(id, request);
          if (first === undefined) return null;
          return anomalyOf(
            `${nodeOf(request)} returned an id that ${nodeOf(first)} had returned before (${clip(id)})`,
            request,
            first,
          );
        },
      };
    }),
  },
};
