const node = require('./node.cjs');

node.serve({ echo: ({ echo }) => ({ echo: node.bug === 'shouts' ? echo.toUpperCase() : echo }) });
