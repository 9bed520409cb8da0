import { createContext } from 'react';

/** Leads from an opened run back to all runs. Null if the page has only one. */
export const BackToAllRuns = createContext<(() => void) | null>(null);
