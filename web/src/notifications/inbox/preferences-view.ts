import { L } from '../../shared/i18n';
import { byId, create, setText } from '../../shared/ui/dom';
import { fetchNotifications, type NotificationClient, type NotificationItem, type Preferences } from './api';

/** Test notifications come from this sender. The form does not offer to mute it. */
const testOrigin = 'test';

/**
 * Returns the senders to list in the form, sorted: those found in `notifications` and those already muted.
 */
export function listSenders(notifications: readonly NotificationItem[], muted: readonly string[]): string[] {
  return [...new Set([...notifications.map((notification) => notification.origin), ...muted])]
    .filter((origin) => origin !== testOrigin)
    .sort((one, other) => one.localeCompare(other));
}

const listSenderCheckboxes = (): HTMLInputElement[] => [...byId('service-items').querySelectorAll('input')];

/** The form for the user's preferences: quiet hours and muted senders. */
export class PreferencesView {
  private readonly deviceTimeZone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  private readonly quietHoursCheckbox = byId<HTMLInputElement>('quiet-on');
  private readonly quietFromField = byId<HTMLInputElement>('quiet-from');
  private readonly quietToField = byId<HTMLInputElement>('quiet-to');
  /** Counts the edits and the saves, so that a late answer cannot confirm what the form shows by then. */
  private revision = 0;
  private savedRevision: number | null = null;
  /** Stored quiet hours keep their zone, also on a device that is in another one. */
  private timeZone = this.deviceTimeZone;
  /** What the form showed before its unsaved edits. The API saves only the differences from it. */
  private shown: Preferences = { mutedOrigins: [], quiet: null };

  constructor(private readonly service: NotificationClient) {
    byId('quiet').addEventListener('input', () => this.beginRevision());
    this.quietHoursCheckbox.addEventListener('change', () => this.show());
    byId('quiet').addEventListener('submit', (event) => {
      event.preventDefault();
      void this.save();
    });
  }

  show(): void {
    setText(byId('saved'), this.savedRevision === this.revision ? L('Preferences saved.') : '');
    setText(
      byId('quiet-help'),
      L('Notifications that are not urgent are held until the end time (time zone: {zone}).', {
        zone: this.timeZone,
      }),
    );
    // Hide the time fields while quiet hours are off.
    byId('hours').hidden = byId('quiet-help').hidden = !this.quietHoursCheckbox.checked;
  }

  /** Loads the form, or updates it with what was saved on another device. Unsaved edits are left alone. */
  refresh(): Promise<void> {
    const { revision } = this;
    const isLoaded = !byId('preferences').hidden;
    return this.service.runAndShowErrors(async () => {
      const [stored, page] = await Promise.all([
        this.service.request<Preferences>('GET', 'preferences'),
        isLoaded ? null : fetchNotifications(this.service, false, null),
      ]);
      if (isLoaded && (revision !== this.revision || this.hasEdits())) return;
      this.fill(stored, page?.items);
      byId('preferences').hidden = false;
    });
  }

  private hasEdits(): boolean {
    return JSON.stringify(this.read()) !== JSON.stringify(this.shown);
  }

  private read(): Preferences {
    const hours = { from: this.quietFromField.value, to: this.quietToField.value, timeZone: this.timeZone };
    const muted = listSenderCheckboxes().filter((box) => !box.checked);
    return {
      mutedOrigins: muted.map((box) => box.value),
      quiet: this.quietHoursCheckbox.checked ? hours : null,
    };
  }

  private fill({ mutedOrigins, quiet }: Preferences, notifications: readonly NotificationItem[] = []): void {
    this.quietHoursCheckbox.checked = quiet !== null;
    this.timeZone = quiet?.timeZone ?? this.deviceTimeZone;
    if (quiet) {
      // Assigning the same time again would disturb someone who is typing it.
      if (this.quietFromField.value !== quiet.from) this.quietFromField.value = quiet.from;
      if (this.quietToField.value !== quiet.to) this.quietToField.value = quiet.to;
    }
    const listed = listSenderCheckboxes().map((box) => box.value);
    const senders = listSenders(notifications, [...listed, ...mutedOrigins]);
    // Replacing the checkboxes would take the focus from them.
    if (senders.length > listed.length) this.showSenders(senders);
    for (const box of listSenderCheckboxes()) box.checked = !mutedOrigins.includes(box.value);
    this.shown = this.read();
    this.show();
  }

  private beginRevision(): void {
    this.revision++;
    this.show();
  }

  private save(): Promise<void> {
    this.beginRevision();
    const { revision } = this;
    const edit = { shown: this.shown, entered: this.read() };
    return this.service.runAndShowErrors(async () => {
      const saved = await this.service.request<Preferences>('PATCH', 'preferences', edit);
      if (revision !== this.revision) {
        this.shown = edit.entered;
        return;
      }
      this.fill(saved);
      // A poll that started during the save may still return the former preferences.
      this.savedRevision = ++this.revision;
      this.show();
    });
  }

  private showSenders(services: readonly string[]): void {
    const rows = services.map((service) => {
      const box = create('input', '');
      box.type = 'checkbox';
      box.value = service;
      return create('label', 'check', box, create('span', '', service));
    });
    byId('service-items').replaceChildren(...rows);
    byId('services').hidden = false;
  }
}
