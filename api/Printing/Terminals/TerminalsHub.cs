using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Printing;

/// <summary>The SignalR hub to which kiosk pages connect to receive jobs and report their progress.</summary>
internal sealed class TerminalsHub(
    TerminalConnections connections,
    IGrainFactory grains,
    IHubContext<TerminalsHub> hub,
    PrintService service,
    PinLimiter limiter,
    TerminalCodes codes,
    IOptions<PrintingOptions> options,
    TimeProvider time
) : Hub
{
    private KioskSession Page => (KioskSession)Context.Items[typeof(KioskSession)]!;

    public override async Task OnConnectedAsync()
    {
        var terminal = Caller.GetId(Context.User!)!;
        var page = new KioskSession(
            terminal,
            grains.GetTerminalGrain(terminal),
            Context.Features.GetRequiredFeature<HubConnectionContext>(),
            hub.Clients.Client(Context.ConnectionId),
            codes.GetPrefix(Context.GetHttpContext()!.Request),
            options.Value,
            time
        );
        Context.Items[typeof(KioskSession)] = page;
        var isOpen = false;
        try
        {
            isOpen = await connections.OpenAsync(page);
        }
        finally
        {
            if (!isOpen)
            {
                // SignalR does not call OnDisconnectedAsync when OnConnectedAsync throws.
                await connections.CloseAsync(page);
            }
        }

        if (!isOpen)
        {
            throw HubProblems.CreateException(PrintProblems.TokenUsed);
        }
    }

    public override Task OnDisconnectedAsync(Exception? exception) => connections.CloseAsync(Page);

    /// <summary>Acknowledges a job before the kiosk prints it.</summary>
    /// <returns>
    /// False if the kiosk must not print the job, because the job was cancelled or this connection was replaced.
    /// </returns>
    public Task<bool> Acknowledge(Guid id) => Page.Grain.AcknowledgeAsync(Page.Id, id);

    /// <summary>Reports the progress of a job: <c>{id,state,sheet,of,reason}</c>.</summary>
    public Task Progress(TerminalMessage report) =>
        report is { Reported: { } job, Progress: { } progress }
            ? Page.Grain.ReportAsync(Page.Id, job, progress)
            : throw HubProblems.CreateException(
                Problem.Invalid,
                "A report must be {id,state,sheet,of,reason}, where state is printing, stopped, done or failed."
            );

    /// <summary>
    /// Queues the file whose PIN was typed at this kiosk. The kiosk then receives it as a normal job.
    /// </summary>
    public async Task<PrintedJob> Print(string pin)
    {
        var result = await limiter.AttemptAsync(
            limiter.GetTerminalClient(Page.Terminal),
            surname: null,
            surname => service.PrintAsync(Page.Terminal, token: null, [pin], surname, Context.ConnectionAborted),
            static result => result.IsFailedAttempt,
            Context.ConnectionAborted
        );
        if (result.Wait is { } wait)
        {
            throw HubProblems.CreateException(
                Problem.TooManyAttempts,
                $"Too many wrong PINs at this terminal. Try again in {Math.Ceiling(wait.TotalMinutes)} min."
            );
        }

        return result.Value!.Job ?? throw HubProblems.CreateException(result.Value.Problem!, result.Value.English);
    }
}
