// Repeats the failures of a CI run, prints "N passed, N failed", and fails unless everything passed.
//   node .ci/summary.mjs <results folder> <test project[:namespace,...] ...>
// A skipped test, a failed step and a project or namespace without results all count as failures.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const [folder, ...expected] = process.argv.slice(2);
const read = (name) => readFileSync(join(folder, name), 'utf8');
const reports = readdirSync(folder)
  .filter((name) => name.endsWith('.trx'))
  .map(read);

let passed = 0;
const failures = [];
for (const [project, namespaces] of expected.map((argument) => argument.split(':'))) {
  const assembly = `actors.${project}.tests.dll`.toLowerCase();
  const results = reports.filter((text) => text.toLowerCase().includes(assembly)).flatMap(parseResults);
  const notPassed = results.filter(({ outcome }) => outcome !== 'Passed');
  console.log(`${project}.Tests: ${results.length - notPassed.length} of ${results.length}`);
  passed += results.length - notPassed.length;
  failures.push(...notPassed.map(({ name, outcome, message }) => `${name} (${outcome})\n${message}`));
  if (results.length === 0) failures.push(`${project}.Tests ran no test`);
  for (const namespace of namespaces?.split(',') ?? []) {
    if (!results.some(({ name }) => name.includes(`Tests.${namespace}.`))) {
      failures.push(`${project}.Tests ran no test in ${namespace}`);
    }
  }
}

// An audit without data does not fail, so its verdict must not be lost among the steps' output.
for (const log of readdirSync(folder).filter((name) => name.endsWith(' audit.log'))) {
  const verdict = /^.*not audited.*$/m.exec(read(log));
  if (verdict) console.log(verdict[0]);
}

const failedSteps = read('failed-steps').split('\n').filter(Boolean);
for (const step of failedSteps) {
  // Tools print their verdict last.
  printFailure([`step "${step}"`, ...read(`${step}.log`).trimEnd().split('\n').slice(-10)]);
}
for (const failure of failures) {
  printFailure(failure.split('\n').slice(0, 30));
}

// A failed test also fails its step, so steps count only if no test explains them.
const failed = failures.length || failedSteps.length;
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;

function printFailure(lines) {
  console.log(`FAILED: ${lines.join('\n    ')}`);
}

function parseResults(trx) {
  return trx
    .split('<UnitTestResult ')
    .slice(1)
    .map((result) => ({
      name: decode(/testName="([^"]*)"/.exec(result)[1]),
      outcome: /outcome="(\w+)"/.exec(result)[1],
      message: decode(/<Message>(.*?)<\/Message>/s.exec(result)?.[1] ?? ''),
    }));
}

function decode(xml) {
  const entities = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };
  return xml.replace(/&(\w+);/g, (entity, name) => entities[name] ?? entity);
}
