import { changeValues, editSystem } from '../../support/systems/edit-system.ts';

function mapKeys(value, change: (key: string) => string) {
  if (Array.isArray(value)) return value.map((each) => mapKeys(each, change));
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).map(([key, part]) => [
    key === 'kind' ? key : change(key),
    mapKeys(part, change),
  ]);
  return Object.fromEntries(entries);
}

const rename = (value) => mapKeys(value, (key) => `_${key}`);
const restore = (value) =>
  mapKeys(value, (key) => {
    if (!key.startsWith('_')) throw new Error(`the code got the old field "${key}"`);
    return key.slice(1);
  });

/** The system as after a renaming of each field of its tags and timers. It throws if it gets an old one. */
export function renamePrivateFields(system) {
  const edited = editSystem(system, {
    effects: (all) => changeValues('setTimer', rename)(all).map((each) => ({ ...each, tag: rename(each.tag) })),
  });
  const roles = Object.entries(edited.roles).map(([name, role]) => {
    const machine = {
      start: (boot, saved, ctx) => role.machine.start(boot, saved, ctx),
      handle: (state, input, ctx) =>
        role.machine.handle(state, { ...input, tag: restore(input.tag), timer: restore(input.timer) }, ctx),
    };
    return [name, { ...role, machine }];
  });
  return { ...system, roles: Object.fromEntries(roles) };
}
