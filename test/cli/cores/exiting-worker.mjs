/** A worker that ends its thread while it loads. */

process.exit(1);
