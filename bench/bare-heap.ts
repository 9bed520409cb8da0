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
    let place = size++;
    while (place > 0) {
      const parent = (place - 1) >> 1;
      if (times[parent] <= time) break;
      times[place] = times[parent];
      items[place] = items[parent];
      place = parent;
    }
    times[place] = time;
    items[place] = item;
  };
  const pop = (): void => {
    const time = times[--size];
    const item = items[size];
    let place = 0;
    for (;;) {
      let child = 2 * place + 1;
      if (child >= size) break;
      if (child + 1 < size && times[child + 1] < times[child]) child++;
      if (times[child] >= time) break;
      times[place] = times[child];
      items[place] = items[child];
      place = child;
    }
    times[place] = time;
    items[place] = item;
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
