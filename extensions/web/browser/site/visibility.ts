/** Runs cost battery, so the start page simulates only what is on the screen. */
import { type RefObject, useEffect, useState } from 'react';

/** @param margin by which the element may be outside the viewport, as in CSS. */
export function useIsVisible(element: RefObject<Element | null>, margin = '0px'): boolean {
  const [isVisible, setVisible] = useState(false);
  useEffect(() => {
    if (element.current === null) return;
    const observer = new IntersectionObserver((changes) => setVisible(changes[changes.length - 1].isIntersecting), {
      rootMargin: margin,
    });
    observer.observe(element.current);
    return () => observer.disconnect();
  }, [element, margin]);
  return isVisible;
}
