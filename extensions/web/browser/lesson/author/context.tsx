/** One store for the whole UI: it outlives the runs that it opens. */
import { createContext, type ReactNode, use, useEffect, useState, useSyncExternalStore } from 'react';
import { useUnloadWarning } from '../../components/unload.ts';
import type { RemoteSession } from '../../remote.ts';
import type { AuthorState } from './state.ts';
import { AuthorStore } from './store.ts';

const Context = createContext<AuthorStore | null>(null);

const isUnstored = ({ draft, isStored }: AuthorState) => draft !== null && !isStored;

export function AuthorProvider({
  session,
  children,
}: {
  readonly session: RemoteSession;
  readonly children: ReactNode;
}) {
  const [store] = useState(() => new AuthorStore(session));
  useEffect(() => store.start(), [store]);
  useUnloadWarning(useSyncExternalStore(store.subscribe, () => isUnstored(store.getSnapshot())));
  return <Context value={store}>{children}</Context>;
}

export function useAuthor(): readonly [AuthorState, AuthorStore] {
  const store = use(Context);
  if (store === null) throw new Error('useAuthor is called outside of <Authoring>');
  return [useSyncExternalStore(store.subscribe, store.getSnapshot), store];
}
