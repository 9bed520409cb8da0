/** Creates an error whose stack points at the caller's line, which test runners then show. */
export type ErrorFactory = (message: string) => Error;

/** @param entry the function that the test called. */
export function errorAtCallSite(entry: (...args: never[]) => unknown): ErrorFactory {
  const error = new Error();
  Error.captureStackTrace(error, entry);
  return (message) => {
    error.message = message;
    error.stack = (error.stack ?? '').replace(/^Error/, () => `Error: ${message}`);
    return error;
  };
}
