/** Creates the scanner's database, or converts that of any earlier release. See README.md. */
import type { Step, UpgradeTransaction } from './steps/step';
import { createStores } from './steps/version-1';
import { indexSettledEvents } from './steps/version-2';
import { addLinkedPhones } from './steps/version-3';
import { indexPassages } from './steps/version-4';
import { addSnapshotsAndWalkIns } from './steps/version-5';
import { addAnswersAndRules } from './steps/version-6';
import { indexBookings } from './steps/version-7';
import { addMissingTimes } from './steps/version-8';

/** The first step leads to version 1, and so on. Only append to this list. */
const steps: readonly Step[] = [
  createStores,
  indexSettledEvents,
  addLinkedPhones,
  indexPassages,
  addSnapshotsAndWalkIns,
  addAnswersAndRules,
  indexBookings,
  addMissingTimes,
];

export const databaseVersion = steps.length;

/** Runs the pending steps in the upgrade's transaction, so that a failure or a closed tab changes nothing. */
export async function upgradeDatabase(tx: UpgradeTransaction, oldVersion: number): Promise<void> {
  for (const step of steps.slice(oldVersion)) await step(tx);
}
