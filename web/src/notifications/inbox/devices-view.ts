import { formatDateTime, L, N } from '../../shared/i18n';
import { createActionButton } from './action-button';
import { ApiError, sleep } from '../../shared/network/http';
import { byId, create, setText } from '../../shared/ui/dom';
import type { Delivery, NotificationClient, Device } from './api';
import { describeTestOutcome, type TestOutcome } from '../common/texts';

const testPollIntervalMs = 500;
const maxTestPolls = 40;
/** After this many polls, which take about three seconds, the push service counts as silent. */
const maxPendingPolls = 6;
/** A notification is listed before its pushes are sent. These pauses cover a push service's usual response time. */
const deliveryPausesMs = [300, 1_000, 3_000];

const getDevicePath = (device: string): string => `subscriptions/${encodeURIComponent(device)}`;

export function getTestOutcome(delivery: Delivery | undefined): TestOutcome {
  if (!delivery) return 'pending';
  return delivery.shown !== null ? 'shown' : delivery.state;
}

/** Lists and manages the user's devices. */
export class DevicesView {
  private devices: readonly Device[] = [];
  private ownDeviceId: string | null = null;
  private latestRequestId = 0;
  private latestArrivalId = 0;
  /** What the rows show, apart from their details. */
  private shownRows = '';
  private readonly statusTexts = new Map<string, string>();

  constructor(
    private readonly service: NotificationClient,
    private readonly onRemoved: (device: string | null) => void,
  ) {
    byId('remove-all').addEventListener('click', () => {
      if (window.confirm(L('Remove all devices? They will stop receiving notifications.')))
        void this.removeDevices(null);
    });
  }

  /** This browser in the list, as it was last loaded. */
  get ownDevice(): Device | undefined {
    return this.devices.find(({ id }) => id === this.ownDeviceId);
  }

  /** Reloads the devices. `own` is this browser's device ID, or null if it is not subscribed. */
  refresh(own: string | null): Promise<void> {
    const requestId = ++this.latestRequestId;
    return this.service.runAndShowErrors(async () => {
      this.ownDeviceId = own;
      const { items } = await this.service.request<{ items: readonly Device[] }>('GET', 'subscriptions');
      // Discard a stale response if a newer refresh has started.
      if (requestId !== this.latestRequestId) return;
      this.devices = items;
      byId('devices').hidden = false;
      // Rebuilding the rows would take the focus away at every poll.
      if (this.describeRows() === this.shownRows) this.showDetails();
      else this.show();
    });
  }

  /** Reloads the devices, so that they show what they have received since. */
  reload(): Promise<void> {
    return this.refresh(this.ownDeviceId);
  }

  /** Reloads the devices while the pushes of a new notification are being sent. */
  async followDeliveries(): Promise<void> {
    const arrivalId = ++this.latestArrivalId;
    for (const pauseMs of deliveryPausesMs) {
      await sleep(pauseMs);
      if (arrivalId !== this.latestArrivalId || byId('devices').hidden) return;
      await this.reload();
    }
  }

  show(): void {
    this.shownRows = this.describeRows();
    byId('device-items').replaceChildren(...this.devices.map((device) => this.createRow(device)));
    byId('no-devices').hidden = this.devices.length > 0;
    byId('remove-all').hidden = this.devices.length < 2;
  }

  private describeRows(): string {
    return JSON.stringify([
      this.ownDeviceId,
      this.devices.map(({ id, name, label, on }) => [id, name, label, on]),
    ]);
  }

  private showDetails(): void {
    for (const device of this.devices) {
      const details = this.findInRow(device, '.meta');
      if (details) setText(details, this.formatDeviceDetails(device));
    }
  }

  private findInRow(device: Device, selector: string): HTMLElement | null {
    return byId('device-items').querySelector(`[data-device="${CSS.escape(device.id)}"] ${selector}`);
  }

  private createRow(device: Device): HTMLElement {
    const name = device.name ?? device.label;
    const heading = device.id === this.ownDeviceId ? L('{name} (this device)', { name }) : name;
    const button = (text: string, act: () => Promise<void>) =>
      createActionButton(text, `${text}: ${name}`, () => void act());
    const test = button(L('Send a test'), () => this.sendTestNotification(device));
    test.disabled = !device.on;
    const statusLine = create('p', 'help', this.statusTexts.get(device.id) ?? '');
    statusLine.setAttribute('role', 'status');
    const row = create(
      'li',
      'item',
      create('h3', '', heading),
      create('p', 'meta', this.formatDeviceDetails(device)),
      create(
        'div',
        'buttons',
        test,
        button(L('Rename'), () => this.rename(device)),
        button(device.on ? L('Pause') : L('Resume'), () => this.updateDevice(device, { on: !device.on })),
        button(L('Remove'), () => this.removeDevices(device.id)),
      ),
      statusLine,
    );
    row.dataset['device'] = device.id;
    return row;
  }

  private formatDeviceDetails({ name, label, lastSuccess, on, strikes, lastStatus }: Device): string {
    const parts = [
      name !== null && label,
      lastSuccess === null
        ? L('nothing received yet')
        : L('last notified {time}', { time: formatDateTime(lastSuccess) }),
      !on && L('paused'),
      strikes > 0 &&
        N('{count} failed delivery ({status})', '{count} failed deliveries ({status})', strikes, {
          status: lastStatus ?? 0,
        }),
    ];
    return parts.filter((part) => part !== false).join(' · ');
  }

  private async rename(device: Device): Promise<void> {
    const shown = device.name ?? device.label;
    const name = window.prompt(L('Device name'), shown);
    if (name !== null && name !== shown) await this.updateDevice(device, { name: name.slice(0, 100) });
  }

  private updateDevice(device: Device, change: { name?: string; on?: boolean }): Promise<void> {
    return this.service.runAndShowErrors(async () => {
      await this.service.request('PATCH', getDevicePath(device.id), change);
      await this.reload();
    });
  }

  /** Removes one device, or all devices if `device` is null. */
  private removeDevices(device: string | null): Promise<void> {
    return this.service.runAndShowErrors(async () => {
      await this.service.request('DELETE', device === null ? 'subscriptions' : getDevicePath(device));
      this.onRemoved(device);
    });
  }

  /** Sends a test notification and polls its delivery state until it is final. */
  private sendTestNotification(device: Device): Promise<void> {
    return this.service.runAndShowErrors(async () => {
      try {
        this.showStatus(device, 'pending', null);
        const { id } = await this.service.request<{ id: string }>('POST', `${getDevicePath(device.id)}/test`);
        for (let i = 0; i < maxTestPolls; i++) {
          const { items } = await this.service.request<{ items: readonly Delivery[] }>(
            'GET',
            `notifications/${id}/deliveries`,
          );
          const delivery = items.find((item) => item.deviceId === device.id);
          const outcome = getTestOutcome(delivery);
          const isSilent = outcome === 'pending' && i >= maxPendingPolls;
          this.showStatus(device, isSilent ? 'retrying' : outcome, delivery?.lastStatus ?? null);
          if (['shown', 'failed', 'expired', 'gone', 'read'].includes(outcome)) break;
          await sleep(testPollIntervalMs);
        }
        await this.reload();
      } catch (error) {
        const isLimited = error instanceof ApiError && error.code === 'too_often';
        this.showStatus(device, isLimited ? 'rate-limited' : null, null);
        if (!isLimited) throw error;
      }
    });
  }

  private showStatus(device: Device, outcome: TestOutcome | null, status: number | null): void {
    const message = outcome === null ? '' : describeTestOutcome(outcome, status ?? 0);
    this.statusTexts.set(device.id, message);
    const statusLine = this.findInRow(device, '.help');
    if (statusLine) setText(statusLine, message);
  }
}
