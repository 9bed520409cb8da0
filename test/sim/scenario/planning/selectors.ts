/** Selectors as a plan has them. */
export const name = (text: string) => ({ kind: 'name', name: text });
export const range = (from: number, to: number) => ({ kind: 'range', from, to });
export const any = (count: number) => ({ kind: 'any', count });
export const ALL = [{ kind: 'all' }];
export const REST = [{ kind: 'rest' }];
