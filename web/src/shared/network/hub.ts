import type { HubConnection } from '@microsoft/signalr';
import { watchForSilence } from './http';

/** The handlers for the messages that a SignalR hub sends, by method name. */
export type HubMethods = Readonly<Record<string, (message: never) => unknown>>;

/** Builds a SignalR connection without starting it. Loads the library on first use. */
async function buildHub(
  url: string,
  methods: HubMethods,
  { token }: { token?: string } = {},
): Promise<HubConnection> {
  const { HubConnectionBuilder, HttpTransportType, LogLevel } = await import('@microsoft/signalr');
  const connection = new HubConnectionBuilder()
    .withUrl(url, {
      transport: HttpTransportType.WebSockets,
      skipNegotiation: true,
      ...(token === undefined ? {} : { accessTokenFactory: () => token }),
    })
    .configureLogging(LogLevel.None)
    .build();
  for (const [name, method] of Object.entries(methods)) connection.on(name, method);
  return connection;
}

/** A SignalR connection that retries forever. Pages fall back to polling while it is down. */
export class ReconnectingHub {
  private connection: HubConnection | null = null;
  private isStarting = false;
  private failureCount = 0;
  private reconnectTimer = 0;

  /** @param onConnectionChange Called on every connect, disconnect and failed attempt. */
  constructor(
    private readonly url: string,
    private readonly methods: HubMethods,
    private readonly onConnectionChange: (connected: boolean, error?: Error) => void,
    private readonly options: { token?: string; getRetryDelayMs?: (failures: number) => number } = {},
  ) {}

  /** The connection, or null while disconnected. */
  get activeConnection(): HubConnection | null {
    // Compare with a string instead of SignalR's `HubConnectionState` enum. Importing the enum would download
    // the library before it is needed.
    return this.connection?.state === ('Connected' as HubConnection['state']) ? this.connection : null;
  }

  /**
   * Invokes a hub method, or throws if the hub is disconnected. Use this in message handlers: they can run
   * before `start` has finished, when `activeConnection` is still null.
   */
  async invoke<T>(method: string, ...values: unknown[]): Promise<T> {
    if (!this.connection) throw new Error('not connected');
    return watchForSilence(this.connection.invoke<T>(method, ...values));
  }

  /** Connects. Call it again when the network may have returned, to skip the retry delay. */
  async start(): Promise<void> {
    if (this.isStarting || this.activeConnection) return;
    self.clearTimeout(this.reconnectTimer);
    this.isStarting = true;
    try {
      if (!this.connection) {
        this.connection = await buildHub(this.url, this.methods, this.options);
        this.connection.onclose((error) => this.scheduleReconnect(error));
      }
      await this.connection.start();
      this.failureCount = 0;
      this.onConnectionChange(true);
    } catch {
      // WebSockets are blocked or the API is down. The page uses HTTP in the meantime.
      this.scheduleReconnect();
    } finally {
      this.isStarting = false;
    }
  }

  private scheduleReconnect(error?: Error): void {
    this.onConnectionChange(false, error);
    const delay = this.options.getRetryDelayMs?.(++this.failureCount) ?? 5_000;
    this.reconnectTimer = self.setTimeout(() => void this.start(), delay);
  }
}
