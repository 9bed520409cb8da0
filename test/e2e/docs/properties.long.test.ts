// The own properties of `docs/how-to/test-properties.md`. `test/e2e/package/` runs its other tests, also with mutants.
import '../../../docs/examples/own-properties.test.ts';
