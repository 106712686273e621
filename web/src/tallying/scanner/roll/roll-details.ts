/** The shown details by which a roll can be narrowed, such as a bus or a group. */
import type { StoredCertificate } from '../../storage/database';
import { listLabelledFields } from '../result/permit-ticket';

export type Detail = readonly [label: string, value: string];

/** A detail with more values than this, such as a phone number, does not divide the attendees into groups. */
const maxValues = 30;
/** Each ticket can have labels of its own. */
const maxLabels = 20;

/** The API adds this to a sign-up answer that was given for several people. They belong to the same group. */
const sharedAnswerRemark = /\u00a0\([^(]*\)$/;

/** Returns the details that an attendee's row shows. */
export const listDetails = ({ data, details }: Pick<StoredCertificate, 'data' | 'details'>): Detail[] => [
  ...listLabelledFields(data),
  ...Object.entries(details ?? {})
    .filter(([, value]) => value !== '')
    .map(([label, value]): Detail => [label, value.replace(sharedAnswerRemark, '')]),
];

export const isSameDetail = (a: Detail, b: Detail): boolean => a[0] === b[0] && a[1] === b[1];

/** Finds the details that several attendees share, but not all. */
export class DetailCollector {
  /** How many attendees have each value of each label. Null for a label with too many values. */
  private readonly countsByLabel = new Map<string, Map<string, number> | null>();
  private attendeeCount = 0;

  add(details: readonly Detail[]): void {
    const { countsByLabel } = this;
    this.attendeeCount++;
    for (const [label, value] of details) {
      if (!countsByLabel.has(label) && countsByLabel.size < maxLabels) countsByLabel.set(label, new Map());
      const counts = countsByLabel.get(label);
      if (!counts) continue;
      counts.set(value, (counts.get(value) ?? 0) + 1);
      if (counts.size > maxValues) countsByLabel.set(label, null);
    }
  }

  /** Returns every value of those details, with "2" before "10". */
  list(): Detail[] {
    const isGroup = (count: number) => count > 1 && count < this.attendeeCount;
    const details = [...this.countsByLabel].flatMap(([label, counts]) =>
      counts && [...counts.values()].some(isGroup)
        ? [...counts.keys()].map((value): Detail => [label, value])
        : [],
    );
    const collator = new Intl.Collator(undefined, { numeric: true });
    return details.sort((a, b) => collator.compare(a[0], b[0]) || collator.compare(a[1], b[1]));
  }
}
