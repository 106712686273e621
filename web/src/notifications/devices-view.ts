import { createActionButton } from '../ui/actions';
import { ApiError, pause } from '../ui/ask';
import { byId, create, setText } from '../ui/dom';
import type { Delivery, UserService, Device } from './api';
import type { NotificationTexts, TextKey } from './texts';

const pollMs = 500;
const maxPolls = 40;

const getDevicePath = (device: string): string => `subscriptions/${encodeURIComponent(device)}`;

/** Returns the text key for the delivery state of a test notification. */
export function getOutcomeKey(delivery: Delivery | undefined): TextKey {
  if (!delivery) return 'test-pending';
  return delivery.shown !== null ? 'test-shown' : (`test-${delivery.state}` as const);
}

/** Lists and manages the user's devices. */
export class DevicesView {
  private devices: readonly Device[] = [];
  private ownDeviceId: string | null = null;
  private readonly statusTexts = new Map<string, string>();

  constructor(
    private readonly service: UserService,
    private readonly texts: NotificationTexts,
    private readonly onRemoved: (device: string | null) => void,
  ) {
    byId('remove-all').addEventListener('click', () => {
      if (window.confirm(texts.text('remove-all-sure'))) void this.remove(null);
    });
  }

  /** Reloads the devices. `own` is this browser's device ID, or null if it is not subscribed. */
  refresh(own: string | null): Promise<void> {
    return this.service.runAndShowErrors(async () => {
      this.ownDeviceId = own;
      this.devices = (await this.service.request<{ items: readonly Device[] }>('GET', 'subscriptions')).items;
      byId('devices').hidden = false;
      this.show();
    });
  }

  show(): void {
    byId('device-items').replaceChildren(...this.devices.map((device) => this.createRow(device)));
    byId('no-devices').hidden = this.devices.length > 0;
    byId('remove-all').hidden = this.devices.length < 2;
  }

  private createRow(device: Device): HTMLElement {
    const name = device.name ?? device.label;
    const own = device.id === this.ownDeviceId ? ` (${this.texts.text('this-device')})` : '';
    const button = (key: TextKey, act: () => Promise<void>) => {
      const text = this.texts.text(key);
      return createActionButton(text, `${text}: ${name}`, () => void act());
    };
    const test = button('test', () => this.sendTestNotification(device));
    test.disabled = !device.on;
    const statusLine = create('p', 'help', this.statusTexts.get(device.id) ?? '');
    statusLine.setAttribute('role', 'status');
    const row = create(
      'li',
      'item',
      create('h3', '', `${name}${own}`),
      create('p', 'meta', this.formatDeviceDetails(device)),
      create(
        'div',
        'buttons',
        test,
        button('rename', () => this.rename(device)),
        button(device.on ? 'pause' : 'resume', () => this.updateDevice(device, { on: !device.on })),
        button('remove', () => this.remove(device.id)),
      ),
      statusLine,
    );
    row.dataset['device'] = device.id;
    return row;
  }

  private formatDeviceDetails({ name, label, lastSuccess, on, strikes, lastStatus }: Device): string {
    const { texts } = this;
    const parts = [
      name !== null && label,
      lastSuccess === null
        ? texts.text('device-never')
        : texts.text('device-last', { moment: texts.formatDateTime(lastSuccess) }),
      !on && texts.text('device-off'),
      strikes > 0 && texts.text('device-strikes', { count: strikes, status: lastStatus ?? 0 }),
    ];
    return parts.filter((part) => part !== false).join(' · ');
  }

  private async rename(device: Device): Promise<void> {
    const name = window.prompt(this.texts.text('device-name'), device.name ?? device.label);
    if (name !== null) await this.updateDevice(device, { name: name.slice(0, 100) });
  }

  private updateDevice(device: Device, change: { name?: string; on?: boolean }): Promise<void> {
    return this.service.runAndShowErrors(async () => {
      await this.service.request('PATCH', getDevicePath(device.id), change);
      await this.refresh(this.ownDeviceId);
    });
  }

  /** Removes one device, or all devices if `device` is null. */
  private remove(device: string | null): Promise<void> {
    return this.service.runAndShowErrors(async () => {
      await this.service.request('DELETE', device === null ? 'subscriptions' : getDevicePath(device));
      this.onRemoved(device);
    });
  }

  /** Sends a test notification and polls its delivery state until it is final. */
  private sendTestNotification(device: Device): Promise<void> {
    return this.service.runAndShowErrors(async () => {
      try {
        const { id } = await this.service.request<{ id: string }>('POST', `${getDevicePath(device.id)}/test`);
        this.showStatus(device, 'test-pending', null);
        for (let i = 0; i < maxPolls; i++) {
          const { items } = await this.service.request<{ items: readonly Delivery[] }>(
            'GET',
            `notifications/${id}/deliveries`,
          );
          const delivery = items.find((item) => item.device === device.id);
          const outcome = getOutcomeKey(delivery);
          this.showStatus(device, outcome, delivery?.lastStatus ?? null);
          if (['test-shown', 'test-failed', 'test-expired', 'test-gone'].includes(outcome)) break;
          await pause(pollMs);
        }
        await this.refresh(this.ownDeviceId);
      } catch (error) {
        if (!(error instanceof ApiError && error.code === 'too_often')) throw error;
        this.showStatus(device, 'test-refused', null);
      }
    });
  }

  private showStatus(device: Device, key: TextKey, status: number | null): void {
    const message = this.texts.text(key, { status: status ?? 0 });
    this.statusTexts.set(device.id, message);
    const row = byId('device-items').querySelector(`[data-device="${CSS.escape(device.id)}"]`);
    const statusLine = row?.querySelector<HTMLElement>('.help');
    if (statusLine) setText(statusLine, message);
  }
}
