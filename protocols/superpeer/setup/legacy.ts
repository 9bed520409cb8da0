/** The bugs of earlier versions in the configuration, which only their runs use. */
import { before } from '../../common/versioned.ts';

/** Random searches asked for the default catalogue, even if no peer had drawn from it. */
export const hasOnlyNamedFiles = before('searchesAskForNamedFiles', () => false);
