export const periodMs: number = 500;
