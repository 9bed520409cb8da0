/** Which settings of the news cluster a run does not use. */
import type { SettingNotes } from '../../../sim/protocol.ts';
import { explainUnused } from '../../common/setting-notes.ts';
import type { NewsConfig, NewsSettings } from './config.ts';

export function explainSettings({ databases, areas }: NewsConfig, { subscriptions = 0 }: NewsSettings): SettingNotes {
  const isAlone = databases.length === 1;
  return {
    defaults: [],
    unused: {
      ...explainUnused('only with a standby', { shipEvery: isAlone, shipTimeout: isAlone, takeoverAfter: isAlone }),
      ...explainUnused(`lowered to ${areas.length}, the number of areas`, {
        subscriptions: subscriptions > areas.length,
      }),
    },
  };
}
