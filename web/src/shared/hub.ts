import type { HubConnection } from '@microsoft/signalr';

export type HubMethods = Readonly<Record<string, (message: never) => unknown>>;

/** Builds a SignalR connection without starting it. Loads the library on first use. */
export async function buildHub(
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
  private failures = 0;
  private timer = 0;

  /** @param onConnection Called on every connect, disconnect and failed attempt. */
  constructor(
    private readonly url: string,
    private readonly methods: HubMethods,
    private readonly onConnection: (connected: boolean, error?: Error) => void,
    private readonly options: { token?: string; delayMs?: (failures: number) => number } = {},
  ) {}

  /** The connection, or null while disconnected. */
  get activeConnection(): HubConnection | null {
    // Compare with the string value, because importing the enum would load the library eagerly.
    return this.connection?.state === ('Connected' as HubConnection['state']) ? this.connection : null;
  }

  /**
   * Invokes a hub method. Throws if the hub is disconnected. Unlike `activeConnection`, this also works from a
   * message handler that runs before `start` has completed.
   */
  async invoke<T>(method: string, value: unknown): Promise<T> {
    if (!this.connection) throw new Error('not connected');
    return this.connection.invoke<T>(method, value);
  }

  /** Connects. Call it again when the network may have returned, to skip the retry delay. */
  async start(): Promise<void> {
    if (this.isStarting || this.activeConnection) return;
    self.clearTimeout(this.timer);
    this.isStarting = true;
    try {
      if (!this.connection) {
        this.connection = await buildHub(this.url, this.methods, this.options);
        this.connection.onclose((error) => this.scheduleReconnect(error));
      }
      await this.connection.start();
      this.failures = 0;
      this.onConnection(true);
    } catch {
      // WebSockets are blocked or the API is down. The page uses HTTP in the meantime.
      this.scheduleReconnect();
    } finally {
      this.isStarting = false;
    }
  }

  private scheduleReconnect(error?: Error): void {
    this.onConnection(false, error);
    const delay = this.options.delayMs?.(++this.failures) ?? 5_000;
    this.timer = self.setTimeout(() => void this.start(), delay);
  }
}
