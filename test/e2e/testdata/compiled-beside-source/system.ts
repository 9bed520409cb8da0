import { hosted } from 'peerscope/hosted';
import { defineSystem } from 'peerscope/protocol';

export const own = defineSystem({ name: 'own', roles: { node: hosted(new URL('./node.ts', import.meta.url)) } });
