import { expect, it, vi } from 'vitest';
import type { NotificationClient } from '../../src/notifications/inbox/api';
import { DevicesView } from '../../src/notifications/inbox/devices-view';

const { element, noDevices } = vi.hoisted(() => ({
  element: { dataset: {}, addEventListener() {}, replaceChildren() {}, setAttribute() {} },
  noDevices: { hidden: false },
}));

vi.mock('../../src/shared/ui/dom', () => ({
  byId: (id: string) => (id === 'no-devices' ? noDevices : element),
  create: () => element,
}));

it('keeps a new device when the list from before its subscription arrives late', async () => {
  const respond: ((body: unknown) => void)[] = [];
  const client = {
    request: () => new Promise((resolve) => respond.push(resolve)),
    runAndShowErrors: (action: () => Promise<void>) => action(),
  };
  const view = new DevicesView(client as NotificationClient, () => undefined);
  const before = view.refresh(null);
  const after = view.refresh('phone');

  respond[1]!({ items: [{ id: 'phone', name: null, label: 'Firefox', lastSuccess: null, on: true }] });
  await after;
  respond[0]!({ items: [] });
  await before;

  expect(noDevices.hidden).toBe(true);
});

it('saves a name only if it was edited', async () => {
  const device = { id: 'phone', name: null, label: 'Firefox', lastSuccess: null, on: true };
  const request = vi.fn(() => Promise.resolve({ items: [device] }));
  const client = { request, runAndShowErrors: (action: () => Promise<void>) => action() };
  const view = new DevicesView(client as unknown as NotificationClient, () => undefined);
  const prompt = vi.fn().mockReturnValueOnce('Firefox').mockReturnValueOnce('Kitchen');
  vi.stubGlobal('window', { prompt });

  await view['rename'](device as never);
  expect(request).not.toHaveBeenCalled();
  await view['rename'](device as never);
  expect(request).toHaveBeenCalledWith('PATCH', expect.stringContaining('phone'), { name: 'Kitchen' });
  vi.unstubAllGlobals();
});
