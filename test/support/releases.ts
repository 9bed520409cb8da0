/** Tests that read its files call `needs('the git history')`. */
export const LAST_RELEASE = { version: '0.21.0', commit: '6035bea72' };
