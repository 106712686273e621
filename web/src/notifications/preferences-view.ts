import { L } from '../i18n';
import { byId, create, setText } from '../ui/dom';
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

/** The form for the user's preferences: quiet hours and muted senders. */
export class PreferencesView {
  private readonly timeZone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  private readonly quietHoursCheckbox = byId<HTMLInputElement>('quiet-on');
  private readonly quietFromField = byId<HTMLInputElement>('quiet-from');
  private readonly quietToField = byId<HTMLInputElement>('quiet-to');
  /** Counts the edits and the saves, so that a late answer cannot confirm what the form shows by then. */
  private revision = 0;
  private savedRevision: number | null = null;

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

  refresh(): Promise<void> {
    return this.service.runAndShowErrors(async () => {
      const [{ mutedOrigins, quiet }, { items }] = await Promise.all([
        this.service.request<Preferences>('GET', 'preferences'),
        fetchNotifications(this.service, false, null),
      ]);
      this.quietHoursCheckbox.checked = quiet !== null;
      if (quiet) {
        this.quietFromField.value = quiet.from;
        this.quietToField.value = quiet.to;
      }
      this.show();
      this.showSenders(listSenders(items, mutedOrigins), mutedOrigins);
      byId('preferences').hidden = false;
    });
  }

  private beginRevision(): void {
    this.revision++;
    this.show();
  }

  private save(): Promise<void> {
    this.beginRevision();
    const { revision } = this;
    const from = this.quietFromField.value;
    const to = this.quietToField.value;
    const timeZone = this.timeZone;
    const services = [...byId('service-items').querySelectorAll<HTMLInputElement>('input')];
    return this.service.runAndShowErrors(async () => {
      await this.service.request('PUT', 'preferences', {
        mutedOrigins: services.filter((service) => !service.checked).map((service) => service.value),
        quiet: this.quietHoursCheckbox.checked ? { from, to, timeZone } : null,
      } satisfies Preferences);
      this.savedRevision = revision;
      this.show();
    });
  }

  private showSenders(services: readonly string[], muted: readonly string[]): void {
    const rows = services.map((service) => {
      const box = create('input', '');
      box.type = 'checkbox';
      box.value = service;
      box.checked = !muted.includes(service);
      return create('label', 'check', box, create('span', '', service));
    });
    byId('service-items').replaceChildren(...rows);
    byId('services').hidden = services.length === 0;
  }
}
