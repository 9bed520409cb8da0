/** Text as bytes, and bytes as Base64. */
import { borrow, borrowClass } from '../clone.ts';
import { real } from '../outside.ts';

export const TextEncoder = borrowClass(real('util').TextEncoder);
export const TextDecoder = borrowClass(real('util').TextDecoder);

// The real method allocates memory outside the heap, which is slow for short texts.
TextEncoder.prototype.encode = (text = '') => new Uint8Array(real('buffer').Buffer.from(String(text)));

export const atob = borrow(real('buffer').atob);
export const btoa = borrow(real('buffer').btoa);
