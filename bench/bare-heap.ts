/**
 * The least that any event-driven simulator must do for an event: a binary heap over typed arrays.
 * Each step takes the first event and inserts one at a random time. Other rates are compared with it.
 */
export function bareHeapLoop(pending: number, steps: number): number {
  const times = new Float64Array(pending + 1);
  const items = new Int32Array(pending + 1);
  let seed = 12345;
  // xorshift32: cheap, and good enough to spread times.
  const delay = (): number => {
    seed ^= seed << 13;
    seed ^= seed >>> 17;
    seed ^= seed << 5;
    return ((seed >>> 0) % 100_000) + 1;
  };
  let size = 0;
  const push = (time: number, item: number): void => {
    let index = size++;
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (times[parent] <= time) break;
      times[index] = times[parent];
      items[index] = items[parent];
      index = parent;
    }
    times[index] = time;
    items[index] = item;
  };
  const pop = (): void => {
    const time = times[--size];
    const item = items[size];
    let index = 0;
    for (;;) {
      let child = 2 * index + 1;
      if (child >= size) break;
      if (child + 1 < size && times[child + 1] < times[child]) child++;
      if (times[child] >= time) break;
      times[index] = times[child];
      items[index] = items[child];
      index = child;
    }
    times[index] = time;
    items[index] = item;
  };
  for (let item = 0; item < pending; item++) push(delay(), item);
  let checksum = 0;
  for (let step = 0; step < steps; step++) {
    const time = times[0];
    const item = items[0];
    checksum = (checksum + time) | 0;
    pop();
    push(time + delay(), item);
  }
  return checksum;
}
