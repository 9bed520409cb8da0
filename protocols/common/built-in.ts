/** Marks the properties of a built-in system, so that a run can tell those apart that a user adds to it. */
export function markBuiltIn<Properties extends Readonly<Record<string, object>>>(properties: Properties): Properties {
  const marked = Object.entries(properties).map(([name, property]) => [name, { ...property, isBuiltIn: true }]);
  return Object.fromEntries(marked);
}
