import { L } from '../../shared/i18n/translate';
import type { PushPayload } from './push';

/** The newest message that this device has received on one topic, or without a topic. */
interface Arrival {
  readonly topicId: string | null;
  readonly timestamp: number;
  /** Null for a portal's messages, which are personal and must not stay in a shared browser. */
  readonly payload: PushPayload | null;
}

interface Display {
  /** Whether anyone may read the messages, so that they can be kept and shown again. */
  readonly isPublic: boolean;
  readonly loadLanguage: () => Promise<void>;
  readonly show: (payload: PushPayload | null) => Promise<void>;
}

const cacheName = 'actors-push-order';
const maxArrivals = 100;
/** No push service keeps a message for longer, so a larger gap comes from a wrong clock. */
const maxDelayMs = 28 * 24 * 3_600_000;

/**
 * Returns a function that displays pushes, so that an older message never passes for the latest. A message
 * that was overtaken is marked as such, and the newest public message is then shown again on top of it.
 *
 * Only the device can ensure this, because push services do not keep the order. The sender therefore never
 * holds a correction back behind a message that it is still retrying.
 */
export function createOrderedDisplay({ isPublic, loadLanguage, show }: Display): Display['show'] {
  const key = isPublic ? '/arrivals/public' : '/arrivals/portal';
  let arrivals: readonly Arrival[] | undefined;
  let previous = Promise.resolve();

  async function display(payload: PushPayload | null): Promise<void> {
    if (payload?.timestamp === undefined) return show(payload);
    const { topicId, timestamp } = payload;
    arrivals ??= await loadArrivals(key);
    const newer = arrivals
      .filter((other) => other.timestamp > timestamp && other.timestamp < timestamp + maxDelayMs)
      .sort((one, other) => other.timestamp - one.timestamp);
    if (!newer.some((other) => other.topicId === topicId)) {
      const others = arrivals.filter((other) => other.topicId !== topicId);
      arrivals = [{ topicId, timestamp, payload: isPublic ? payload : null }, ...others].slice(
        0,
        maxArrivals,
      );
      await storeArrivals(key, arrivals);
    }

    // A message to everyone can correct one of any topic, and the reverse.
    const newest = newer.find((other) => !topicId || !other.topicId || other.topicId === topicId);
    if (!newest) return show(payload);
    await loadLanguage();
    await show(markAsOvertaken(payload));
    const isExpired = Date.parse(newest.payload?.validTo ?? '') <= Date.now();
    if (newest.payload && !isExpired) await show({ ...newest.payload, isRepeated: true });
  }

  // A device that comes back online gets several pushes at once.
  return (payload) => {
    const current = previous.then(() => display(payload));
    previous = current.catch(() => undefined);
    return current;
  };
}

const markAsOvertaken = (payload: PushPayload): PushPayload => ({
  ...payload,
  // With a shared tag, it would replace the newer notification.
  tag: payload.id,
  summary: L('Earlier message: {title}', { title: payload.summary }),
  body: `${L('You have already received a newer message.')}\n${payload.body}`.trim(),
});

async function loadArrivals(key: string): Promise<readonly Arrival[]> {
  try {
    const response = await caches.match(key, { cacheName });
    return response ? ((await response.json()) as Arrival[]) : [];
  } catch {
    return [];
  }
}

async function storeArrivals(key: string, arrivals: readonly Arrival[]): Promise<void> {
  try {
    await (await caches.open(cacheName)).put(key, new Response(JSON.stringify(arrivals)));
  } catch {
    // Storage is blocked or full. The order is then known only while the worker runs.
  }
}
