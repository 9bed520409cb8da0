exports.periodMs = 250;
