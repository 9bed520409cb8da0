// biome-ignore lint/correctness/useImportExtensions: the loader must choose between two files
exports.periodMs = require('./settings').periodMs;
