/** Creates an error whose stack points at the caller's line, which test runners then show. */
export type ErrorFactory = (message: string) => Error;

/** @param entry the function that the test called. */
export function errorAtCallSite(entry: (...args: never[]) => unknown): ErrorFactory {
  const error = new Error();
  Error.captureStackTrace(error, entry);
  let frames: string | undefined;
  return (message) => {
    // V8 formats a stack when it is first read, with the message of that time.
    frames ??= (error.stack ?? '').replace(/^.*/, '');
    error.message = message;
    error.stack = `Error: ${message}${frames}`;
    return error;
  };
}
