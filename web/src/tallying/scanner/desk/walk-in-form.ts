import { L } from '../../../shared/i18n';
import { findCurrentSession, getZone, isWithin } from '../../admission/rules';
import { needsSession } from '../../admission/walk-in-validity';
import type { StoredCertificate } from '../../storage/database';
import { isStorageFull } from '../../storage/database-connection';
import { hasVisibleCharacter } from '../../certificates/names';
import { byId, create, setText } from '../../../shared/ui/dom';
import { isClockDoubt } from '../session/device-clock';
import { describeClockDoubt, describeFullStorage } from '../result/fault-texts';
import type { ReaderSession } from '../session/reader-session';
import { describeSessionStart } from '../result/refusal-texts';
import { createTicketTypeLabel } from '../ui/ticket-type-label';

/** The browser accepts an address without a dot in its domain, which is nearly always a typing mistake. */
const emailDomainPattern = /@.+\..+$/;

/** Adds an attendee who has no ticket. */
export class WalkInForm {
  private readonly form = byId<HTMLFormElement>('panel-walk-in');
  private readonly firstName = byId<HTMLInputElement>('walk-in-first-name');
  private readonly surname = byId<HTMLInputElement>('walk-in-surname');
  private readonly email = byId<HTMLInputElement>('walk-in-email');
  private isSubmitting = false;
  /** The UUID of the ticket that is being entered. A retry uses it again, so that it cannot add a second attendee. */
  private certificate = '';
  /** The name that has been looked up. Submitting it again confirms that it is another person's. */
  private checkedName = '';

  constructor(
    private readonly session: ReaderSession,
    /** `isFormFinished` is false if the operator has already begun to enter the next attendee. */
    private readonly onAdded: (certificate: StoredCertificate, isFormFinished: boolean) => void,
  ) {
    this.form.addEventListener('submit', (event) => {
      event.preventDefault();
      void this.submit();
    });
    this.form.addEventListener('input', () => this.clearErrors());
    this.form.addEventListener('change', () => this.renderSession());
  }

  /** Whether the reader may add walk-ins and check them in. */
  get isAvailable(): boolean {
    const { walkIns, tally, direction } = this.session.reader;
    return walkIns && tally && direction !== 'exit';
  }

  /** Shows an empty form. The form must be visible. */
  start(): void {
    this.certificate = crypto.randomUUID();
    this.checkedName = '';
    this.form.reset();
    this.clearErrors();
    const choices = this.listTicketTypes().map((type, index) => this.createTypeChoice(type, index === 0));
    byId('walk-in-type').hidden = choices.length === 0;
    byId('walk-in-types').replaceChildren(...choices);
    this.renderSession();
    this.firstName.focus();
  }

  render(): void {
    const { reader, connectivity } = this.session;
    this.renderSession();
    byId('add-walk-in').hidden = !this.isAvailable;
    byId('search-footer').hidden = !this.isAvailable;
    byId('walk-in-offline').hidden = connectivity.status === 'online';
    setText(
      byId('walk-in-email-hint'),
      reader.sendsTickets ? L('We’ll send the ticket to this address.') : '',
    );
  }

  private get selectedType(): string | null {
    return this.form.querySelector<HTMLInputElement>(':checked')?.value ?? null;
  }

  private renderSession(): void {
    const { reader, now } = this.session;
    const { rules, zone } = reader;
    const current = findCurrentSession(rules, now);
    const note = byId('walk-in-session');
    note.hidden = !needsSession(rules, this.selectedType) || isClockDoubt(this.session.clockState);
    setText(
      note,
      current
        ? describeSessionStart(current.start, { rules, zone, now })
        : L('This scanner finds no current session. The ticket will be valid for 12 hours.'),
    );
  }

  /** Returns the ticket types that this door admits now. If there are none, returns all types. */
  private listTicketTypes(): string[] {
    const { reader, now } = this.session;
    const { rules } = reader;
    const zoneTypes = getZone(rules, reader.zone).types;
    const all = [...rules.types];
    const admitted = all.filter(
      ([id, { windows }]) => (zoneTypes?.includes(id) ?? true) && isWithin(windows, now),
    );
    return (admitted.length > 0 ? admitted : all).map(([id]) => id);
  }

  private createTypeChoice(type: string, checked: boolean): HTMLElement {
    const radio = Object.assign(create('input', ''), { type: 'radio', name: 'type', value: type, checked });
    return create('label', 'choice', radio, ...createTicketTypeLabel(this.session.reader.rules, { type }));
  }

  private async submit(): Promise<void> {
    if (this.isSubmitting || this.form.hidden || !this.validate()) return;
    this.isSubmitting = true;
    byId('walk-in-submit').setAttribute('aria-disabled', 'true');
    try {
      const walkIn = {
        certificate: this.certificate,
        firstName: readLine(this.firstName),
        surname: readLine(this.surname),
        email: readLine(this.email) || null,
        type: this.selectedType,
      };
      if (await this.warnOfNamesake(`${walkIn.firstName} ${walkIn.surname}`.trim())) return;
      const certificate = await this.session.walkIns.add(walkIn);
      const isFormFinished = certificate.certificate === this.certificate;
      if (isFormFinished) this.form.reset();
      this.onAdded(certificate, isFormFinished);
    } catch (error) {
      console.error(error);
      setText(
        byId('walk-in-error'),
        isStorageFull(error)
          ? describeFullStorage()
          : L('The walk-in could not be saved on this device. Try again.'),
      );
    } finally {
      this.isSubmitting = false;
      byId('walk-in-submit').removeAttribute('aria-disabled');
    }
  }

  /** Warns once if the name is on the list, and returns whether it did. A failed search does not stop the door. */
  private async warnOfNamesake(name: string): Promise<boolean> {
    if (name === this.checkedName) return false;
    this.checkedName = name;
    const { certificate } = this;
    const { search, connectivity } = this.session;
    const namesakes = await search.findNamesakes(name, connectivity.status === 'online').catch(() => []);
    // An operator who has moved on would not see the warning.
    if (namesakes.length === 0 || this.form.hidden || certificate !== this.certificate) return false;
    setText(
      byId('walk-in-error'),
      L(
        'This name is already on the list. Go back and search for it. If this is another person, select “Add and check in” again.',
      ),
    );
    return true;
  }

  /** Returns whether the form can be submitted. If not, explains why and focuses the field. */
  private validate(): boolean {
    const { clockState, reader, now } = this.session;
    // The time decides which session the ticket is for.
    if (isClockDoubt(clockState) && reader.rules.hasSessions) {
      setText(byId('walk-in-error'), describeClockDoubt(clockState, now));
      return false;
    }
    if (!hasVisibleCharacter(this.firstName.value + this.surname.value)) {
      showError(this.firstName, 'walk-in-name-error', L('Enter a first name or a last name.'));
      return false;
    }
    const email = readLine(this.email);
    if (email !== '' && (this.email.validity.typeMismatch || !emailDomainPattern.test(email))) {
      showError(
        this.email,
        'walk-in-email-error',
        L('Enter an address like name@example.org, or leave this empty.'),
      );
      return false;
    }
    return true;
  }

  private clearErrors(): void {
    for (const error of this.form.querySelectorAll<HTMLElement>('.form-error')) setText(error, '');
    for (const field of [this.firstName, this.email]) field.removeAttribute('aria-invalid');
  }
}

/** Returns a field's text without the tabs and control characters that pasted text can contain. */
const readLine = (field: HTMLInputElement): string => field.value.replace(/[\s\p{Cc}]+/gu, ' ').trim();

function showError(field: HTMLInputElement, errorId: string, message: string): void {
  setText(byId(errorId), message);
  field.setAttribute('aria-invalid', 'true');
  field.focus();
}
