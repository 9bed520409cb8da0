// The first module of each thread in a pool. Its argument is the URL of the worker's ES module.
//
// It adds to each result the first error that nothing has caught, which would otherwise end the thread.

// A user's module may read the arguments, so this one is removed.
const [url] = process.argv.splice(2);

module.exports = import(url).then((worker) => {
  /** @type {unknown[]} */
  const strayErrors = [];
  const keep = (/** @type {unknown} */ error) => strayErrors.push(error instanceof Error ? error : String(error));
  process.on('uncaughtException', keep).on('unhandledRejection', keep);
  return async (/** @type {unknown} */ task) => {
    const result = await worker.default(task);
    // Node reports a rejection only in the next turn, and Piscina stops the thread between two tasks.
    await new Promise(setImmediate);
    return { result, strayErrors: strayErrors.slice(0, 1) };
  };
});
