/** npm libraries under test. Importing the test file of an example runs its tests here. */
import '../../../docs/examples/liferaft/liferaft.test.ts';
import '../../../docs/examples/yjs/yjs.test.ts';
