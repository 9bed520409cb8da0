/**
 * Any web page can make a browser send requests to loopback under the page's own host name, and then
 * read the responses (DNS rebinding). Only the `Host` header tells such a request from the user's.
 */

/** Browsers resolve all names below `localhost` themselves, so no page can own one. */
const LOOPBACK_NAME = /^(([\w-]+\.)*localhost\.?|127(\.\d{1,3}){3}|\[::1\])$/;

/**
 * Whether a request names this server. The port may differ, as behind a tunnel.
 * @param header a browser always sends it.
 * @param ownHost the name or address at which the server listens.
 */
export function isOwnHost(header: string | undefined, ownHost: string): boolean {
  if (header === undefined) return true;
  const host = header.replace(/:\d+$/, '').toLowerCase();
  return LOOPBACK_NAME.test(host) || host === ownHost.toLowerCase();
}
