// The tests of `docs/how-to/test-properties.md` run here. `test/e2e/package/` plants bugs for them.
import '../../../docs/examples/own-properties.test.ts';
import '../../../docs/examples/properties.test.ts';
