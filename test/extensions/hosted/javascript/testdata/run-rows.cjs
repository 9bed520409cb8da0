// Runs rows of builtins.txt, and prints one line for each. The rows also get the helpers below.
const { inspect, types } = require('node:util');

/** Shows an error without its text, and marks each object that belongs to another realm. */
function show(value, ancestors = []) {
  if (Object(value) !== value) return inspect(value, { breakLength: Infinity });
  if (ancestors.includes(value)) return 'cycle';
  const prototype = Object.getPrototypeOf(value);
  if (prototype !== null && !(value instanceof Object)) return 'foreign object';
  if (typeof value === 'function') return 'function';
  if (value instanceof Error) {
    const Class = [DOMException, TypeError, RangeError, URIError, Error].find((each) => value instanceof each);
    return `${Class.name}(${value.name}, ${value.code})`;
  }
  const isCollection = types.isMap(value) || types.isSet(value);
  const isPlain = Array.isArray(value) || prototype === null || prototype === Object.prototype;
  if (!isPlain && !isCollection) return inspect(value, { breakLength: Infinity, compact: true });
  const entries = Object.entries(isCollection ? [...value] : value);
  return `${prototype?.constructor.name}{${entries.map(([key, part]) => `${key}: ${show(part, [...ancestors, value])}`).join(', ')}}`;
}

/** The error that a function throws at once. */
globalThis.thrown = (call) => {
  try {
    call();
    return 'nothing thrown';
  } catch (error) {
    return error;
  }
};

globalThis.rejected = (promise) =>
  promise.then(
    () => 'not rejected',
    (error) => error,
  );

globalThis.collect = async (iterable, count = Infinity) => {
  const items = [];
  for await (const item of iterable) if (items.push(item) === count) break;
  return items;
};

globalThis.turn = () => new Promise(setImmediate);

module.exports = async (rows) => {
  for (const row of rows) {
    const seen = [];
    const see = (...values) => void seen.push(values);
    for (const event of ['uncaughtException', 'unhandledRejection'])
      process.removeAllListeners(event).on(event, (error) => see(event, error));
    let timer;
    const result = await Promise.race([
      row(see).then(
        (value) => `returns ${show(value)}`,
        (error) => `throws ${show(error)}`,
      ),
      new Promise((resolve) => (timer = setTimeout(resolve, 10_000, 'never ends'))),
    ]);
    clearTimeout(timer);
    await turn();
    console.log(JSON.stringify(`${result}, sees ${show(seen)}`));
  }
};
