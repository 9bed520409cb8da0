/**
 * System 4: a news cluster. Users publish and read news in areas, such as sport. Each area is
 * served by a commission, a group of replicated nodes. One database has all data.
 *
 *     ┌── which node serves sport? ──▶ agent ── log in, assign areas ──▶ database ◀──▶ standby
 *   client                               │                                ▲   ▲           ▲
 *     │                            are you well?                          │   └─ arbiter ─┘
 *     │                                  ▼                                │
 *     └── publish, read ────────────▶ gateway ──▶ one of its nodes ───────┘
 *
 * Read `client.ts` and `agent.ts` first, and `types.ts` for the state of each role. Then:
 * - the commissions: `gateway.ts`, `node.ts`, and `serving.ts`, by which nodes and agents use the
 *   database;
 * - the database: `database.ts`, its statements (`statements.ts`), transactions
 *   (`transactions.ts`), tables (`tables.ts`) and log (`log.ts`); with a standby also
 *   `replication.ts` and `arbiter.ts`;
 * - the judge: `judge.ts`; `truth.ts` follows what is committed, `verdict.ts` rates single
 *   outcomes, and `area-history.ts` checks all outcomes in an area together, with the specification
 *   in `area-model.ts`.
 *
 * `messages.ts` has what the processes send, and `variants.ts` the flaws of the original.
 */
import { defineSystem } from '../../sim/protocol.ts';
import { withReportOrder } from '../common/report-order.ts';
import { agent } from './agent.ts';
import { client } from './client.ts';
import { arbiter } from './database/arbiter.ts';
import { database } from './database/database.ts';
import { gateway } from './gateway.ts';
import { judge } from './judge/judge.ts';
import { METRICS, REPORT_ORDER } from './judge/metrics.ts';
import { PROPERTIES } from './judge/properties.ts';
import type { JudgeState } from './judge/state.ts';
import { MESSAGES } from './messages.ts';
import { node } from './node.ts';
import { configure, type NewsSettings, newsSettings } from './setup/config.ts';
import { membership } from './setup/membership.ts';
import { OPERATIONS } from './setup/operations.ts';
import { flaws, VARIANTS } from './setup/variants.ts';
import { describe } from './show/describe.ts';
import { scene } from './show/scene.ts';
import { type NewsView, view } from './show/view.ts';
import type { NewsTypes } from './types.ts';

const system = defineSystem<NewsTypes, JudgeState, NewsSettings, NewsView>({
  name: 'news',
  title: 'A replicated news cluster with one database',
  settings: newsSettings,
  margins: ['replicas'],
  variants: VARIANTS,
  defaultVariant: 'described',
  configure,
  roles: {
    client: { description: 'Acts for one user.', machine: client },
    agent: {
      description:
        'Tells clients which commission serves an area, logs users in, and checks the health of commissions.',
      machine: agent,
    },
    gateway: {
      description: 'The public address of a commission. Its replicas take turns.',
      machine: gateway,
    },
    node: {
      description: 'Handles the operations in its areas. A commission is a group of such replicas behind one address.',
      machine: node,
    },
    database: { description: 'Has all data, and executes transactions one after the other.', machine: database },
    arbiter: {
      description: 'With a standby: decides which database is primary.',
      machine: arbiter,
    },
  },
  membership,
  operations: OPERATIONS,
  judge,
  properties: PROPERTIES,
  metrics: METRICS,
  messages: MESSAGES,
  describe,
  flaws,
  scene,
  view,
});

export const news = withReportOrder(REPORT_ORDER, system);
