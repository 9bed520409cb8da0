/** Tests that read its files call `needs('the git history')`. */
export const LAST_RELEASE = { version: '0.22.0', commit: 'f8aecb52d' };
