/** The error message for a handler that returned a promise. @param on the kind of its input. */
export function asyncHandlerMessage(promise: Promise<unknown>, on: string): string {
  // A later rejection must not end the Node process before the report is printed.
  promise.catch(() => {});
  return `returned a promise on ${on}: a handler cannot be async; to wait, set a timer or send a request`;
}
