import { rewrite, type UpgradeTransaction } from './step';

const refusalRetentionSeconds = 24 * 3600;
/** A scan that reached the API later than this was answered by its door. */
const lateAfterSeconds = 5;
/** The outcomes with which the API overrules a door. */
const invalidOutcomes = ['unknown', 'foreign', 'direction'];

interface StoredEvent {
  readonly type: string;
  readonly campaign: string;
  readonly reader: string;
  readonly own: boolean;
  readonly sent: 0 | 1;
  readonly time: number;
  readonly received?: number | undefined;
  readonly offline?: boolean;
  /** The error with which the API rejected the upload. */
  readonly refusal?: string;
  /** What the API decided. */
  readonly outcome?: string | undefined;
  /** The answer, since Actors 1.0. The members below are older. */
  readonly decision?: string;
  /** What the page showed for an own scan. `seen` means a duplicate, and `local` a passage without the API. */
  readonly answer?: 'confirmed' | 'local' | 'unconfirmed' | 'seen' | 'refused';
  /** Why the page refused a code. */
  readonly reason?: string;
  /** How an own event changed the number of attendees inside. */
  readonly insideChange?: number;
  /** The same for a linked phone's event that the API has not counted. */
  readonly peerChange?: number;
}

/** Converts the values that Actors 0.0 and 0.1 wrote, and removes what only Actors 1.0 needed. */
export async function addAnswersAndRules(tx: UpgradeTransaction): Promise<void> {
  await rewrite(tx, 'pointage', convertEvent);
  await rewrite(tx, 'readers', convertReader);
  await rewrite(tx, 'cursors', convertCursor);
  await rewrite(tx, 'peerScans', convertPeerScan);
  await rewrite(tx, 'meta', convertCounters);
  await removeLookupHashes(tx);
  await tx.objectStore('meta').delete(IDBKeyRange.bound('review-marks-', 'review-marks-\uffff'));
}

/** A scan that has its answer keeps its unused `outcome`, because rewriting them all would delay the door. */
function convertEvent(event: StoredEvent): object | undefined {
  if (event.decision !== undefined) return undefined;
  const { outcome, answer, reason, insideChange, peerChange, ...kept } = event;
  const isDecided = outcome !== undefined && outcome !== 'unconfirmed';
  const isUnsentFact = event.sent === 0 && (event.type === 'undo' || answer === 'local' || answer === 'seen');
  const uncounted = isUnsentFact ? insideChange : peerChange;
  const converted = {
    ...(event.type !== 'resolve' && (event.own || isDecided) && { zone: 'main' }),
    ...kept,
    // From now on, this is what tells a row of the scan log from a linked phone's report.
    ...(isDecided && !event.own && { received: event.received ?? event.time }),
    ...(uncounted && { occupancyChanges: [[event.campaign, 'main', uncounted, Infinity]] }),
    ...(event.own && event.refusal && { reviewIn: event.campaign }),
  };
  if (event.type === 'resolve') return converted;
  if (event.type === 'undo')
    return outcome === 'unknown' ? { ...converted, isTargetUnknown: true } : converted;

  const decision = event.type === 'refused' ? (reason ?? outcome ?? 'unknown') : inferAnswer(event);
  const needsReview = isDecided && isAnsweredByDoor(event) && outcome !== 'first' && outcome !== 'left';
  return {
    ...converted,
    zone: 'main',
    decision,
    ...(event.own && { scannedBy: event.reader }),
    ...(answer === 'local' && { offline: true, acceptedLocally: true }),
    ...(needsReview && { reviewIn: event.campaign }),
    ...getPassageKeys(event, decision),
  };
}

/** Returns what the door told the attendee. */
function inferAnswer(scan: StoredEvent): string {
  const { type, own, answer, outcome } = scan;
  const passage = type === 'exit' ? 'left' : 'admitted';
  if (answer === 'seen') return 'duplicate';
  // The page shows nothing, or "unconfirmed", until the API has decided. A linked phone reports only passages.
  if (outcome === undefined || outcome === 'unconfirmed') {
    return own && answer !== 'local' ? 'unconfirmed' : passage;
  }
  if (invalidOutcomes.includes(outcome)) return outcome;
  return outcome === 'first' || isAnsweredByDoor(scan) ? passage : outcome;
}

function isAnsweredByDoor({ type, answer, offline, time, received = time }: StoredEvent): boolean {
  if (type === 'refused') return false;
  return answer === 'local' || offline === true || received - time > lateAfterSeconds;
}

function getPassageKeys({ type, time, refusal }: StoredEvent, decision: string): object {
  const passages = type === 'exit' ? ['left', 'absent', 'unconfirmed'] : ['admitted'];
  if (refusal || !passages.includes(decision)) {
    return { passage: undefined, discardAt: time + refusalRetentionSeconds };
  }
  return { passage: type === 'exit' ? 'exit' : 'entry', discardAt: undefined };
}

/** Gives a reader the rules that it has followed. They last until its configuration is downloaded again. */
function convertReader(reader: { readonly uuid: string; readonly rules?: unknown }): object | undefined {
  if (reader.rules) return undefined;
  return {
    id: reader.uuid,
    direction: 'entry',
    ...reader,
    zone: 'main',
    rules: { timeZone: 'UTC', zones: new Map(), types: new Map() },
    supervisor: false,
    // The phone may have names. If its reader has no right to them, the next configuration then removes them.
    holdsNames: true,
    walkIns: false,
    printsBadges: false,
    sendsTickets: false,
    barcodes: null,
    snapshotKind: '',
    dataGeneration: 0,
  };
}

/** Drops the positions of downloads that had neither answers nor ticket types, so that both start again. */
function convertCursor(cursor: object): object {
  const kept = Object.entries(cursor).filter(([name]) => name !== 'events' && name !== 'certificates');
  return Object.fromEntries(kept);
}

interface StoredPeerScan {
  readonly phone: string;
  readonly campaign: string;
  readonly number: number;
  readonly time: number;
  readonly due?: number;
}

/** Makes a single signed scan a batch of one. */
function convertPeerScan(stored: StoredPeerScan): object | undefined {
  if ('scans' in stored) return undefined;
  const { phone, campaign, ...scan } = stored;
  return { phone, campaign, number: scan.number, time: scan.time, due: scan.due, scans: [scan] };
}

function convertCounters(value: object, key: IDBValidKey): object | undefined {
  const isCounters = typeof key === 'string' && key.startsWith('counters-');
  return isCounters ? { zones: new Map(), ...value } : undefined;
}

/** Removes the hashes of email addresses and ticket numbers, from which those values can be guessed. */
async function removeLookupHashes(tx: UpgradeTransaction): Promise<void> {
  await rewrite(tx, 'snapshotPages', (page: { readonly keys: string }) => {
    const keys = page.keys.replace(/\t#[^\t\n]*/g, '');
    return keys === page.keys ? undefined : { ...page, keys };
  });
  await rewrite(tx, 'certificates', (certificate: { readonly aliases?: { readonly lookups?: unknown } }) => {
    const { lookups, ...aliases } = certificate.aliases ?? {};
    return lookups === undefined ? undefined : { ...certificate, aliases };
  });
}
