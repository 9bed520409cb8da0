/** Makes an error for a mistake or a failure in the line that called us: test runners show that line. */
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
