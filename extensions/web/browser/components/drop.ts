import { useEffect } from 'react';

const ignore = () => {};

/** Handles files that are dropped anywhere in the window, before any element does. */
export function useDrop(take: (file: File | undefined) => void, setOver: (isOver: boolean) => void = ignore): void {
  useEffect(() => {
    const hasFile = ({ dataTransfer }: DragEvent) => dataTransfer?.types.includes('Files') === true;
    const onDrag = (event: DragEvent) => {
      if (!hasFile(event)) return;
      event.preventDefault();
      // A `dragleave` without a related target means that the pointer has left the window.
      setOver(event.type === 'dragover' || event.relatedTarget !== null);
    };
    const onDrop = (event: DragEvent) => {
      if (!hasFile(event)) return;
      event.preventDefault();
      event.stopPropagation();
      take(event.dataTransfer?.files[0]);
    };
    addEventListener('dragover', onDrag);
    addEventListener('dragleave', onDrag);
    addEventListener('drop', onDrop, { capture: true });
    return () => {
      removeEventListener('dragover', onDrag);
      removeEventListener('dragleave', onDrag);
      removeEventListener('drop', onDrop, { capture: true });
    };
  }, [take, setOver]);
}
