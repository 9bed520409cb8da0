/** What to tell the author of a handler that returned this promise. @param on the kind of its input. */
export function asyncHandlerMessage(promise: Promise<unknown>, on: string): string {
  // If the handler throws later, that must not end the process before its report.
  promise.catch(() => {});
  return `returned a promise on ${on}: a handler cannot be async; to wait, set a timer or send a request`;
}
