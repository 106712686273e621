import { ReconnectingHub } from '../../shared/network/hub';
import type { TallyRecord } from '../storage/database';
import { parseCounters, type Counters } from './counter-format';
import {
  protocolVersion,
  toUploadedEvent,
  parsePushedEvents,
  parseEventReply,
  type EventReply,
  type PushedEvents,
} from './scan-format';

export interface ReaderHubListener {
  readonly onEvents: (pushed: PushedEvents) => unknown;
  readonly onCounters: (counters: Counters | null) => unknown;
  readonly onConflict: () => unknown;
  readonly onConfigurationChange: () => unknown;
  /** Called on every connect, disconnect and failed attempt. */
  readonly onConnectionChange: (connected: boolean) => void;
}

/** A reader's SignalR connection to the API. */
export class ReaderHub {
  private readonly hub: ReconnectingHub;

  constructor(reader: string, listener: ReaderHubListener, getRetryDelayMs: (failures: number) => number) {
    this.hub = new ReconnectingHub(
      `/hubs/readers?reader=${reader}&protocol=${protocolVersion}`,
      {
        Events: (message) => listener.onEvents(parsePushedEvents(message)),
        Counters: (message) => listener.onCounters(parseCounters(message)),
        Conflict: () => listener.onConflict(),
        Configuration: () => listener.onConfigurationChange(),
      },
      listener.onConnectionChange,
      { getRetryDelayMs },
    );
  }

  /** Connects. Call it again when the network may have returned, to skip the retry delay. */
  start(): Promise<void> {
    return this.hub.start();
  }

  /** Sends a question. Returns null if the hub is disconnected or the call fails. It has no timeout. */
  async ask(question: TallyRecord): Promise<EventReply | null> {
    const connection = this.hub.activeConnection;
    if (!connection) return null;
    const message = { ...toUploadedEvent(question), protocol: protocolVersion, now: Date.now() / 1000 };
    return connection.invoke('Scan', message).then(parseEventReply, () => null);
  }
}
