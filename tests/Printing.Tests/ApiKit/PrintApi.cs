using Actors.Api.Printing;

namespace Actors.ApiKit;

/// <summary>
/// The in-process API for printing tests. Two timers fire only when a test triggers them. One rotates QR tokens. The
/// other is the timeout of the ping that checks whether a terminal's old connection is still alive.
/// </summary>
public class PrintApi : PrintFixture, IAsyncLifetime
{
    // No other timer may have these durations, because TriggerClock identifies a timer by its duration.
    private static readonly TimeSpan s_qrTokenLifetime = TimeSpan.FromSeconds(5_407);
    private static readonly TimeSpan s_pingTimeout = TimeSpan.FromSeconds(59);

    private readonly TriggerClock _clock = new();
    private readonly TerminalCallRecorder _terminalCalls = new();
    private readonly string[] _settings;

    public PrintApi()
        : this(["--MAX_SIZE=1000000"]) { }

    protected PrintApi(string[] settings) => _settings = settings;

    public ApiServer Server { get; private set; } = null!;

    /// <summary>The folder of unfinished uploads.</summary>
    public string SpoolFolderPath => Path.Combine(Server.DataPath, "files", ".spool");

    internal ManualConverter Converter { get; } = new();

    internal GrainFaults GrainFaults { get; } = new();

    /// <summary>Whether the API runs convert.sh instead of using <see cref="Converter"/>.</summary>
    protected virtual bool UsesRealConverter => false;

    /// <summary>Starts an API for a single test.</summary>
    public static async Task<PrintApi> StartAsync(params string[] settings)
    {
        var api = new PrintApi(settings);
        await api.InitializeAsync();
        return api;
    }

    /// <summary>Asserts that the response is an error in the format of print-api.</summary>
    public static async Task AssertErrorAsync(
        HttpResponseMessage response,
        HttpStatusCode status,
        string? message = null
    )
    {
        Assert.Equal(status, response.StatusCode);
        var body = await response.ReadJsonAsync();
        Assert.Equal("Error", (string)body["status"]!);
        Assert.NotEqual("", (string)body["ru"]!);
        if (message is not null)
        {
            Assert.Equal(message, (string)body["message"]!);
        }
    }

    /// <summary>
    /// Asserts that the response is a validation error in the format of print-api. The error must refer to
    /// the given field, such as <c>body.files</c>.
    /// </summary>
    public static async Task AssertValidationErrorAsync(HttpResponseMessage response, string at)
    {
        Assert.Equal(HttpStatusCode.UnprocessableEntity, response.StatusCode);
        var fault = (await response.ReadJsonAsync())["detail"]![0]!;
        Assert.Equal(at, string.Join('.', fault["loc"]!.AsArray().Select(step => step!.ToString())));
        Assert.All(fault["loc"]!.AsArray(), step =>
            Assert.Equal(
                char.IsAsciiDigit(step!.ToString()[0]),
                step.GetValueKind() is System.Text.Json.JsonValueKind.Number
            )
        );
        Assert.NotEqual("", (string)fault["msg"]!);
        Assert.NotEqual("", (string)fault["type"]!);
    }

    public async ValueTask InitializeAsync()
    {
        string[] converter = UsesRealConverter ? [] : [Converter.CommandLineArgument];
        Server = await ApiServer.StartAsync(
            services =>
            {
                services.GetSettings<PrintingOptions>().ProbeTime = s_pingTimeout;
                services.GetSettings<PrintingOptions>().JobPause = TimeSpan.Zero;
                services
                    .AddSingleton<TimeProvider>(_clock)
                    .AddSingleton<IIncomingGrainCallFilter>(_terminalCalls)
                    .AddSingleton<IIncomingGrainCallFilter>(GrainFaults);
            },
            [
                $"--Print:QR_TOKEN_TTL={s_qrTokenLifetime.TotalSeconds}",
                "--QR_TOKEN_DELAY=300",
                // Raise the rate limits, because all tests come from one IP address and their wrong PINs add up.
                "--Limits:Misses=100000",
                "--Print:PinMisses=100000",
                "--Print:TotalPinMisses=1000000",
                "--Print:TerminalPinMisses=100000",
                "--Print:TotalTerminalPinMisses=1000000",
                // Most tests leave their files with the same member. QuotaTests sets a limit of its own.
                "--Print:MemberFiles=1000",
                .. converter,
                .. _settings,
            ]
        );
        await InitializeClientsAndMembersAsync(Server.BaseAddress, ApiFactory.AdminToken);

        // Wait until the API has loaded the converter's list of formats. An IPP request waits only two seconds for that
        // list, which may be too short on a busy machine.
        await Server.Services.GetRequiredService<DocumentConverter>().SupportsAsync("jpeg", CancellationToken.None);
    }

    public async ValueTask DisposeAsync()
    {
        DisposeClients();
        await Server.DisposeAsync();
        await Converter.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    /// <summary>Makes every connected terminal rotate its QR token now.</summary>
    /// <remarks>A connection's first timer has only the time that its QR token has left.</remarks>
    public Task RotateQrTokensAsync() =>
        _clock.FireTimersAsync(due => due <= s_qrTokenLifetime && due > s_qrTokenLifetime - Poll.Timeout);

    /// <summary>
    /// Makes the ping to a terminal's old connection time out now, so that the terminal's new connection takes over.
    /// </summary>
    public Task TimeOutPingAsync() => _clock.FireTimersAsync(s_pingTimeout);

    /// <summary>
    /// Waits until the terminal's old connection has answered the ping that checks whether it is alive.
    /// </summary>
    public Task WaitForPingResponseAsync(string terminal) =>
        WaitForGrainCallAsync(terminal, nameof(ITerminalGrain.MarkPingAnsweredAsync));

    public Task WaitForHelloMessageAsync(string terminal) =>
        WaitForGrainCallAsync(terminal, nameof(ITerminalGrain.SetAbilitiesAsync));

    /// <summary>
    /// Waits until the API has noticed that a terminal disconnected. After that, the terminal can reconnect without
    /// waiting for a ping to its old connection.
    /// </summary>
    public Task WaitForDisconnectAsync(string terminal) =>
        WaitForGrainCallAsync(terminal, nameof(ITerminalGrain.DisconnectAsync));

    private Task WaitForGrainCallAsync(string terminal, string method) =>
        _terminalCalls.WaitForCallAsync(
            Server.Services.GetRequiredService<IGrainFactory>().GetTerminalGrain(terminal),
            method
        );
}
