/** An entry in the browser's history, so that its Back closes a screen within the page. Each way out removes the entry. */
import { useEffect, useEffectEvent, useRef } from 'react';

/** @param onBack may ask the user, and then calls `leave` or `keep`. */
export function useHistoryEntry(onBack: () => void, onLeft: () => void) {
  const status = useRef<'absent' | 'present' | 'leaving'>('absent');
  const keep = () => {
    if (status.current === 'absent') history.pushState(null, '');
    status.current = 'present';
  };
  const leave = () => {
    if (status.current === 'absent') onLeft();
    if (status.current !== 'present') return;
    status.current = 'leaving';
    history.back();
  };
  const onOpen = useEffectEvent(keep);
  const onPop = useEffectEvent(() => {
    const next = status.current === 'leaving' ? onLeft : onBack;
    status.current = 'absent';
    next();
  });
  useEffect(() => {
    onOpen();
    addEventListener('popstate', onPop);
    return () => removeEventListener('popstate', onPop);
  }, []);
  return { keep, leave };
}
