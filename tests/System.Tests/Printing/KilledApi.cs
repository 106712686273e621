namespace Actors.SystemTests.Printing;

/// <summary>
/// A fixture that creates uploads and print jobs in various states, kills the API process, and restarts it on the same
/// data folder.
/// </summary>
public sealed class KilledApi : PrintFixture, IAsyncLifetime
{
    public const int MemberQuotaBytes = 3_000_000;
    public const int UnfinishedUploadBytes = 2_000_000;

    private static readonly string[] s_settings =
    [
        "--Print:MonthlySheets=5",
        $"--Print:MemberBytes={MemberQuotaBytes}",
    ];

    public ApiProcess Process { get; private set; } = null!;

    /// <summary>The PIN of a file that was uploaded just before the API was killed.</summary>
    public string UploadedPin { get; private set; } = null!;

    /// <summary>The token of a terminal that had a queued job when the API was killed.</summary>
    public string TokenOfTerminalWithQueuedJob { get; private set; } = null!;

    /// <summary>
    /// A kiosk's token and the IDs of its two jobs. Before the API was killed, the kiosk acknowledged <c>Taken</c> but
    /// not <c>Left</c>.
    /// </summary>
    public (string Token, string Taken, string Left) KioskJobs { get; private set; }

    /// <summary>
    /// The terminal token, member number and PIN of a four-sheet file that was printed once before the API was killed.
    /// </summary>
    public (string Token, string Number, string Pin) PrintedFile { get; private set; }

    /// <summary>The member number and PIN of a file that was still being uploaded when the API was killed.</summary>
    public (string Number, string Pin) UnfinishedUpload { get; private set; }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        Process = await ApiProcess.StartAsync(Cancellation, s_settings);
        await InitializeClientsAndMembersAsync(Process.BaseAddress, ApiProcess.AdminToken);

        var number = await NewMemberAsync();
        UnfinishedUpload = (number, await RegisterFileAsync(number: number));
        using var uploads = new StalledUploads(BaseAddress, Process.DataPath, UnfinishedUploadBytes);
        await uploads.BeginMultipartUploadAsync(UnfinishedUpload.Pin);
        PrintedFile = await PrintFourSheetsAsync();
        KioskJobs = await QueueJobsAtKioskAsync();
        TokenOfTerminalWithQueuedJob = await QueueJobAtTerminalAsync();
        UploadedPin = await NewFileAsync();

        await Process.KillAsync();
        await Process.RestartAsync(Cancellation, s_settings);
    }

    public async ValueTask DisposeAsync()
    {
        DisposeClients();
        await Process.DisposeAsync();
    }

    private async Task<(string Token, string Number, string Pin)> PrintFourSheetsAsync()
    {
        var number = await NewMemberAsync();
        var pin = await NewFileAsync(pages: 4, number: number);
        var (_, token) = await NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(BaseAddress, token);
        var job = (string)(await kiosk.PrintAsync(pin))["id"]!;
        Assert.True(await kiosk.AcknowledgeAsync(job));
        await kiosk.ReportProgressAsync(job, "done", 4, 4);
        return (token, number, pin);
    }

    private async Task<(string Token, string Taken, string Left)> QueueJobsAtKioskAsync()
    {
        var pin = await NewFileAsync(number: await NewMemberAsync());
        var (_, token) = await NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(BaseAddress, token);
        var taken = (string)(await kiosk.PrintAsync(pin))["id"]!;
        var left = (string)(await kiosk.PrintAsync(await NewFileAsync(number: await NewMemberAsync())))["id"]!;
        Assert.True(await kiosk.AcknowledgeAsync(taken));
        return (token, taken, left);
    }

    private async Task<string> QueueJobAtTerminalAsync()
    {
        var pin = await NewFileAsync();
        var (_, token) = await NewTerminalAsync();
        await using var terminal = await WindowsTerminal.ConnectAsync(BaseAddress, token, Cancellation);
        var code = (string)(await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!;
        using var printed = await PrintAsync(code, pin);
        Assert.Equal(HttpStatusCode.OK, printed.StatusCode);
        return token;
    }
}
