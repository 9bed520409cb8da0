/** Tests that read its files call `needs('the git history')`. */
export const LAST_RELEASE = { version: '0.20.0', commit: '7f83269e2' };
