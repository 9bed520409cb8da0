/**
 * Starts a clock in milliseconds that is no faster than real time, and no faster than processor
 * time. So it stops while the process is suspended, and many threads do not speed it up.
 */
export function startBusyClock(): () => number {
  let last = readTimes();
  let busyMs = 0;
  return () => {
    const now = readTimes();
    busyMs += Math.min(now.realMs - last.realMs, now.processorMs - last.processorMs);
    last = now;
    return busyMs;
  };
}

const readTimes = () => ({ realMs: process.uptime() * 1000, processorMs: process.cpuUsage().user / 1000 });
