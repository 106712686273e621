import { joinFacts, L, N } from '../../../shared/i18n';
import { byId, setText } from '../../../shared/ui/dom';
import type { PrintConfiguration } from '../../common/jobs';
import type { FileOwner } from '../api/print-api';
import { toMegabytes } from '../api/problems';
import { summariseFormats } from '../files/format-names';

export interface OwnerState {
  /** Null until it has been downloaded. */
  readonly configuration: PrintConfiguration | null;
  readonly owner: FileOwner | null;
  readonly isGuest: boolean;
  readonly isSample: boolean;
}

/** Shows who is printing and their limits, or the form that asks for a member. */
export function showOwner({ configuration, owner, isGuest, isSample }: OwnerState): void {
  if (configuration) setText(byId('limits'), describeLimits(configuration, isGuest));
  const guestSheets = configuration?.guestSheets ?? null;
  const isKnown = owner !== null || isGuest;
  // Wait for the configuration, so that a guest never sees the form.
  byId('owner').hidden = isKnown || configuration === null;
  byId('known-owner').hidden = !isKnown;
  byId('as-guest').hidden = guestSheets === null;
  byId('as-member').hidden = !isGuest;
  if (isSample) setText(byId('owner-name'), L('Sample member · prints only at the sample terminal'));
  else if (owner) setText(byId('owner-name'), joinFacts(owner.surname, owner.number));
  else if (guestSheets !== null)
    setText(
      byId('owner-name'),
      N('Guest · {count} sheet a day', 'Guest · {count} sheets a day', guestSheets),
    );
}

function describeLimits(configuration: PrintConfiguration, isGuest: boolean): string {
  const formats = summariseFormats(configuration.formats);
  const size = toMegabytes(configuration.maxSize);
  const dailySheets = isGuest ? configuration.guestSheets : null;
  return N(
    '{formats}: up to {size} MB and {count} sheet',
    '{formats}: up to {size} MB and {count} sheets',
    Math.min(configuration.maxSheets, dailySheets ?? Infinity),
    { formats, size },
  );
}
