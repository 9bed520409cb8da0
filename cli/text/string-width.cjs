// Loading `string-width` takes a tenth of a short run, and few reports need it. Only `require` can load
// it on first use without making its callers asynchronous.

/** @type {(text: string) => number} */
exports.stringWidth = (text) => require('string-width').default(text);
