/** Text as bytes, and bytes as Base64. */
import { borrow, borrowClass } from '../clone.ts';
import { real } from '../outside.ts';

export const TextEncoder = borrowClass(real('util').TextEncoder);
export const TextDecoder = borrowClass(real('util').TextDecoder);

export const atob = borrow(real('buffer').atob);
export const btoa = borrow(real('buffer').btoa);
