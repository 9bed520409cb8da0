import { z } from 'zod';
import {
  type ConfigureSetup,
  formatDuration,
  SetupError,
  settings,
  type Traits,
  zPeriod,
} from '../../../sim/protocol.ts';
import type { DiskSettings } from '../../common/disk.ts';
import { readTraits } from '../../common/traits.ts';
import { DEPLOYMENT_SETTINGS, planDeployment } from './participants.ts';
import { VARIANTS } from './variants.ts';

/** What a scenario's `config:` may say. */
export const newsSettings = settings({
  ...DEPLOYMENT_SETTINGS.shape,
  autoLogin: z.boolean().default(true).describe('Whether clients log in, or register, when they start.'),
  loginRegisters: z
    .boolean()
    .default(false)
    .describe('Whether a login registers a user who does not exist, as in the original. Otherwise it is refused.'),

  healthEvery: zPeriod.prefault('5s').describe('Period of an agent’s health checks.'),
  healthTimeout: zPeriod.prefault('1s').describe('How long an agent waits for the answer to a health check.'),
  healthAtRequest: z
    .boolean()
    .default(false)
    .describe(
      'Whether an agent also checks a commission each time before it sends a client there, as in the original.',
    ),
  enrolEvery: zPeriod
    .prefault('2s')
    .describe('How often a replica enrols at its gateway, and how often a gateway tries to register with an agent.'),

  clientTimeout: zPeriod.prefault('3s').describe('How long a client waits for an agent or a commission.'),
  gatewayTimeout: zPeriod.prefault('2s').describe('How long a gateway waits for a replica.'),
  databaseTimeout: zPeriod.prefault('1s').describe('How long a node or an agent waits for the database.'),
  retryAfter: zPeriod.prefault('500ms').describe('Pause of a client before it tries again.'),
  giveUpAfter: zPeriod.prefault('15s').describe('How long a client tries an operation before it gives up.'),

  workTime: zPeriod.prefault('2ms').describe('Time that a node needs for one request. It handles one at a time.'),
  transactionTime: zPeriod
    .prefault('1ms')
    .describe('Time that the database needs for one transaction, including the log.'),
  queueLimit: z
    .int()
    .min(1)
    .default(1000)
    .describe('Requests that may wait at a node or at the database. Further ones are refused.'),
  readLimit: z
    .int()
    .min(1)
    .nullable()
    .default(null)
    .describe(
      'The greatest number of news in one reading: the newest of all news, or the oldest of the unread ones. null for no limit.',
    ),
  compactAfter: z
    .int()
    .min(1)
    .default(64)
    .describe(
      'When the write-ahead log has twice as many entries, it is cut to this many. A snapshot replaces the earlier ones.',
    ),

  shipEvery: zPeriod.prefault('200ms').describe('With a standby: period of the primary’s heartbeats.'),
  shipTimeout: zPeriod
    .prefault('500ms')
    .describe('With a standby: how long databases wait for each other and for the arbiter.'),
  takeoverAfter: zPeriod
    .prefault('2s')
    .describe('With a standby: it tries to take over when it has not heard from the primary for this long.'),
});

export type NewsSettings = z.output<typeof newsSettings>;

/** The configuration as machines see it: durations in microseconds. */
export type NewsConfig = Readonly<ReturnType<typeof configure>>;

/** @throws SetupError when settings contradict each other. */
export function configure(set: NewsSettings & DiskSettings, given: Traits, setup: ConfigureSetup) {
  const traits = readTraits(VARIANTS.described.traits, given);
  if (set.healthTimeout > set.healthEvery) {
    throw new SetupError(
      `healthTimeout: ${formatDuration(set.healthTimeout)} is longer than healthEvery (${formatDuration(set.healthEvery)}), so checks of one node would overlap`,
    );
  }
  if (set.takeoverAfter <= set.shipEvery + set.shipTimeout) {
    throw new SetupError(
      'takeoverAfter: expected more than shipEvery and shipTimeout together, or a standby takes over from a healthy primary',
    );
  }
  return {
    traits,
    ...planDeployment(set, setup),
    autoLogin: set.autoLogin,
    loginRegisters: set.loginRegisters,
    healthEveryUs: set.healthEvery,
    healthTimeoutUs: set.healthTimeout,
    healthAtRequest: set.healthAtRequest,
    enrolEveryUs: set.enrolEvery,
    clientTimeoutUs: set.clientTimeout,
    gatewayTimeoutUs: set.gatewayTimeout,
    databaseTimeoutUs: set.databaseTimeout,
    retryAfterUs: set.retryAfter,
    giveUpAfterUs: set.giveUpAfter,
    workUs: set.workTime,
    transactionUs: set.transactionTime,
    queueLimit: set.queueLimit,
    readLimit: set.readLimit,
    compactAfter: set.compactAfter,
    shipEveryUs: set.shipEvery,
    shipTimeoutUs: set.shipTimeout,
    takeoverAfterUs: set.takeoverAfter,
    trustsDisk: set.trustsDisk === true,
  };
}
