/** Does the work twice, and prints the second time's CPU milliseconds per item. The first time compiles the code. */
export async function printWarmCost(items, work) {
  await work();
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  console.log((user + system) / 1000 / items);
}
