/**
 * Go reads and writes through `syscall/js`, which makes a dozen calls into JavaScript and sets
 * several finalizers for each line. A build overlay replaces that with two imported functions,
 * which `inside/transfers.ts` provides. As in Go's own code, the goroutine waits on a channel for
 * the event that ends the transfer, so goroutines switch at the same points.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Toolchain } from './toolchain.ts';

/** Older versions were not tested with the overlay. */
const OLDEST_MINOR = 26;

/** A new file of the package `syscall/js`. By its name, its `init` runs after that of `func.go`. */
const TRANSFERS = `package js

// Without go:noescape, so that the bytes are on the heap and never move.
//
//go:wasmimport gojs peerscope.beginTransfer
func beginTransfer(slot, fd int, bytes []byte, isWrite bool)

// The slot is -1 if the event is not the end of a transfer.
//
//go:wasmimport gojs peerscope.takeTransfer
func takeTransfer() (slot, size int)

type transfer struct {
	bytes []byte
	done  chan int
}

var transfers []transfer
var freeSlots []int

func init() {
	setEventHandler(func() bool {
		slot, size := takeTransfer()
		if slot < 0 {
			return handleEvent()
		}
		transfers[slot].done <- size
		return true
	})
}

func Transfer(fd int, bytes []byte, isWrite bool) int {
	if len(freeSlots) == 0 {
		freeSlots = append(freeSlots, len(transfers))
		transfers = append(transfers, transfer{done: make(chan int, 1)})
	}
	slot := freeSlots[len(freeSlots)-1]
	freeSlots = freeSlots[:len(freeSlots)-1]
	transfers[slot].bytes = bytes
	beginTransfer(slot, fd, bytes, isWrite)
	size := <-transfers[slot].done
	transfers[slot].bytes = nil
	freeSlots = append(freeSlots, slot)
	return size
}
`;

/** The ends of `Read` and `Write` in Go's `fs_js.go`. */
const SLOW_TRANSFER =
  /buf := uint8Array\.New\(len\(b\)\)\n[^}]*?fsCall\("(read|write)", fd, buf, 0, len\(b\), nil\).*?\n}/gs;
const EVENT_HANDLER = /func setEventHandler\(fn func\(\) bool\).*func handleEvent\(\) bool/s;

/**
 * @param folder for the files of the overlay.
 * @returns the flags for `go build`. None if this Go is old, has other sources than expected, or is
 * a downloaded toolchain, whose files Go refuses to replace. Then it reads and writes in its own way.
 */
export function writeOverlay({ root, minor }: Toolchain, folder: string): readonly string[] {
  if (minor < OLDEST_MINOR || root.includes('toolchain@')) return [];
  const syscall = join(root, 'src/syscall');
  const [files, events] = ['fs_js.go', 'js/func.go'].map((name) => readOrEmpty(join(syscall, name)));
  if (files.match(SLOW_TRANSFER)?.length !== 2 || !EVENT_HANDLER.test(events)) return [];
  const fastFiles = files.replace(
    SLOW_TRANSFER,
    (_, kind) => `n := js.Transfer(fd, b, ${kind === 'write'})\n\tf.pos += int64(n)\n\treturn n, nil\n}`,
  );
  const save = (name: string, text: string) => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const Replace = {
    [join(syscall, 'fs_js.go')]: save('files.go', fastFiles),
    [join(syscall, 'js/transfers.go')]: save('transfers.go', TRANSFERS),
  };
  return ['-overlay', save('overlay.json', JSON.stringify({ Replace }))];
}

function readOrEmpty(path: string): string {
  return existsSync(path) ? readFileSync(path, 'utf8') : '';
}
