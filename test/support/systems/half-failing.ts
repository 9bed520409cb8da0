/** The system in which each second operation ends at once with a failure, for ever. */
export function failHalf(system, name: string, fail: (operation) => object) {
  const roles = Object.entries(system.roles).map(([role, { machine, ...rest }]) => {
    const handle = (state, input, ctx) => {
      if (input.kind !== 'operation' || input.id % 2 !== 1) return machine.handle(state, input, ctx);
      ctx.complete(input.id, fail(input.operation));
      return state;
    };
    return [role, { ...rest, machine: { ...machine, handle } }];
  });
  return { ...system, name, roles: Object.fromEntries(roles) };
}

const ROUTE = { hops: 0, timeouts: 0, deadAnswers: 0, path: [] };

/** How a lookup of Chord fails. */
export const notFound = ({ key }) => ({ kind: 'notFound', route: { ...ROUTE, key } });
