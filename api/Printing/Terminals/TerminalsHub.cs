namespace Actors.Api.Printing;

/// <summary>The SignalR hub to which kiosk pages connect to receive jobs and report their progress.</summary>
internal sealed class TerminalsHub(
    TerminalConnections connections,
    IGrainFactory grains,
    IHubContext<TerminalsHub, ITerminalClient> hub,
    PrintService service,
    PinLimiter limiter,
    TerminalQrCodes codes,
    IOptions<PrintingOptions> options,
    TimeProvider time
) : Hub<ITerminalClient>
{
    private KioskSession Session => (KioskSession)Context.Items[typeof(KioskSession)]!;

    public override async Task OnConnectedAsync()
    {
        var terminal = Caller.GetId(Context.User!)!;
        var page = new KioskSession(
            terminal,
            grains.GetTerminalGrain(terminal),
            Context,
            hub.Clients.Client(Context.ConnectionId),
            codes.GetPrefix(Context.GetHttpContext()!.Request),
            options.Value,
            time
        );
        Context.Items[typeof(KioskSession)] = page;
        var isOpen = false;
        try
        {
            isOpen = await connections.TryRegisterAsync(page);
        }
        finally
        {
            if (!isOpen)
            {
                // SignalR does not call OnDisconnectedAsync when OnConnectedAsync throws.
                await connections.UnregisterAsync(page);
            }
        }

        if (!isOpen)
        {
            throw HubProblems.CreateException(PrintProblems.TerminalAlreadyConnected);
        }
    }

    public override Task OnDisconnectedAsync(Exception? exception) => connections.UnregisterAsync(Session);

    /// <summary>Acknowledges a job before the kiosk prints it.</summary>
    /// <returns>
    /// False if the kiosk must not print the job, because the job was cancelled or this connection was replaced.
    /// </returns>
    public Task<bool> Acknowledge(Guid id) => Session.Grain.AcknowledgeAsync(Session.Id, id);

    /// <summary>Reports the progress of a job: <c>{id,state,sheet,of,reason,printed}</c>.</summary>
    public Task Progress(TerminalMessage report) =>
        report is { ReportedJobId: { } job, Progress: { } progress }
            ? Session.Grain.ReportProgressAsync(Session.Id, job, progress)
            : throw HubProblems.CreateException(
                Problem.Invalid,
                Translatable(
                    "A report must be {shape}, where state is printing, stopped, done or failed.",
                    "{id,state,sheet,of,reason}"
                )
            );

    /// <summary>Reports what the printer can do, and its fault if it has one.</summary>
    public Task Printer(PrinterMessage? report) =>
        report is not null
            ? grains.GetTerminalGrain(Session.TerminalId).ReportPrinterAsync(Session.Id, report.ToReport())
            : throw HubProblems.CreateException(Problem.Invalid);

    /// <summary>Returns for how many seconds this kiosk refuses every PIN after wrong ones, or 0.</summary>
    public async Task<int> GetPinLockSeconds()
    {
        var duration = await limiter.GetLockDurationAsync(await Session.Grain.GetAsync(), Context.ConnectionAborted);
        return (int)(duration?.TotalSeconds ?? 0);
    }

    /// <summary>
    /// Queues the file whose PIN was typed at this kiosk. The kiosk then receives it as a normal job.
    /// </summary>
    public async Task<QueuedJob> Print(string? pin)
    {
        if (pin is null)
        {
            throw HubProblems.CreateException(Problem.Invalid);
        }

        var code = TypedCode.Normalize(pin);
        var terminal = await Session.Grain.GetAsync();
        var result = await limiter.RunRateLimitedLookupAsync(
            limiter.GetTerminalRateLimitKey(terminal.Id, terminal.UnlockId),
            surname: null,
            surname => service.PrintAsync(Session.TerminalId, token: null, [code], surname, Context.ConnectionAborted),
            static result => result.IsWrongPin,
            Context.ConnectionAborted
        );
        if (result.RetryAfter is { } wait)
        {
            throw HubProblems.CreateException(
                Problem.TooManyAttempts,
                Translatable(
                    "Too many wrong PINs at this terminal. Try again in {minutes} min.",
                    Math.Ceiling(wait.TotalMinutes)
                )
            );
        }

        return result.Value!.Job ?? throw HubProblems.CreateException(result.Value.Problem!, result.Value.Detail);
    }
}
