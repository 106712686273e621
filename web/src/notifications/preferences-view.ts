import { L } from '../i18n';
import { byId, create, setText } from '../ui/dom';
import { fetchNotifications, type UserService, type NotificationItem, type Preferences } from './api';

/** The sender name (`origin`) of test notifications. It is left out of the senders that a user can mute. */
const testOrigin = 'test';

/** Returns the sorted names of the senders of `notices`, plus the senders that the user has muted. */
export function listSenders(notices: readonly NotificationItem[], muted: readonly string[]): string[] {
  return [...new Set([...notices.map((notice) => notice.origin), ...muted])]
    .filter((origin) => origin !== testOrigin)
    .sort((one, other) => one.localeCompare(other));
}

/** The form for the user's preferences: quiet hours and muted senders. */
export class PreferencesView {
  private readonly zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  private readonly quietHoursCheckbox = byId<HTMLInputElement>('quiet-on');
  private readonly from = byId<HTMLInputElement>('quiet-from');
  private readonly to = byId<HTMLInputElement>('quiet-to');

  constructor(
    private readonly service: UserService,
    private readonly onSaved: () => void,
  ) {
    this.quietHoursCheckbox.addEventListener('change', () => this.show());
    byId('quiet').addEventListener('submit', (event) => {
      event.preventDefault();
      void this.save();
    });
  }

  show(): void {
    setText(
      byId('quiet-help'),
      L('Notifications that are not urgent are held until the end time (time zone: {zone}).', {
        zone: this.zone,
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
        this.from.value = quiet.from;
        this.to.value = quiet.to;
      }
      this.show();
      this.showSenders(listSenders(items, mutedOrigins), mutedOrigins);
      byId('preferences').hidden = false;
    });
  }

  private save(): Promise<void> {
    const from = this.from.value;
    const to = this.to.value;
    const timeZone = this.zone;
    const services = [...byId('service-items').querySelectorAll<HTMLInputElement>('input')];
    return this.service.runAndShowErrors(async () => {
      await this.service.request('PUT', 'preferences', {
        mutedOrigins: services.filter((service) => !service.checked).map((service) => service.value),
        quiet: this.quietHoursCheckbox.checked ? { from, to, timeZone } : null,
      } satisfies Preferences);
      this.onSaved();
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
