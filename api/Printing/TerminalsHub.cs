using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Printing;

/// <summary>Kiosks' pages. It never holds truth: what was not acknowledged comes again with the next connection.</summary>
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
    private TerminalPage Page => (TerminalPage)Context.Items[typeof(TerminalPage)]!;

    public override async Task OnConnectedAsync()
    {
        var terminal = Caller.IdOf(Context.User!)!;
        var page = new TerminalPage(
            terminal,
            grains.GetTerminalGrain(terminal),
            Context.Features.GetRequiredFeature<HubConnectionContext>(),
            hub.Clients.Client(Context.ConnectionId),
            codes.PrefixOf(Context.GetHttpContext()!.Request),
            options.Value,
            time
        );
        Context.Items[typeof(TerminalPage)] = page;
        var isOpen = false;
        try
        {
            isOpen = await connections.OpenAsync(page);
        }
        finally
        {
            if (!isOpen)
            {
                // the library does not say that it is disconnected
                await connections.CloseAsync(page);
            }
        }

        if (!isOpen)
        {
            throw HubProblems.Refuse(PrintProblems.TokenUsed);
        }
    }

    public override Task OnDisconnectedAsync(Exception? exception) => connections.CloseAsync(Page);

    /// <summary>Before it prints: whether it is to. A job that was taken back, or that another connection has, is not.</summary>
    public Task<bool> Acknowledge(Guid id) => Page.Grain.AcknowledgeAsync(Page.Id, id);

    /// <summary>How far it is: <c>{id,state,sheet,of,reason}</c>.</summary>
    public Task Progress(TerminalMessage report) =>
        report is { Reported: { } job, Progress: { } progress }
            ? Page.Grain.ReportAsync(Page.Id, job, progress)
            : throw HubProblems.Refuse(
                Problem.Invalid,
                "A report is {id,state,sheet,of,reason}; state is printing, stopped, done or failed."
            );

    /// <summary>Prints a file here, by its pin: <c>{id,files,sheets}</c>; the job itself comes as any other.</summary>
    public async Task<PrintedJob> Print(string pin)
    {
        var answer = await limiter.JudgeAsync(
            limiter.TerminalOf(Page.Terminal),
            surname: null,
            surname => service.PrintAsync(Page.Terminal, token: null, [pin], surname, Context.ConnectionAborted),
            static answer => answer.IsFailedAttempt,
            Context.ConnectionAborted
        );
        if (answer.Wait is { } wait)
        {
            throw HubProblems.Refuse(
                Problem.TooManyAttempts,
                $"Too many wrong pins here; try again in {Math.Ceiling(wait.TotalMinutes)} min."
            );
        }

        return answer.Value!.Job ?? throw HubProblems.Refuse(answer.Value.Problem!, answer.Value.English);
    }
}

/// <summary>A kiosk's page. It acknowledges, and the hub itself ends connections that are silent.</summary>
internal sealed class TerminalPage(
    string terminal,
    ITerminalGrain grain,
    HubConnectionContext page,
    ISingleClientProxy client,
    string prefix,
    PrintingOptions options,
    TimeProvider time
) : TerminalLine(terminal, grain, new TerminalAbilities(Acknowledges: true, Reports: true))
{
    public override CancellationToken Ended => page.ConnectionAborted;

    public override void End() => page.Abort();

    /// <summary>The messages of protocols/hubs.md.</summary>
    protected override async Task SendAsync(QrToken? token, TerminalItem? item, bool withId, Guid? cancelled)
    {
        if (token is not null)
        {
            await CallAsync("Token", new { QrToken = prefix + token.Text, Expires = token.ShownUntil });
        }

        if (item is { Command: { } command })
        {
            await CallAsync(
                "Command",
                new { item.Id, Command = command is TerminalCommand.Reboot ? "reboot" : "update" }
            );
        }
        else if (item is not null)
        {
            var files = item.Files.Select(static file => new
            {
                Filename = file.StoredName,
                file.Name,
                file.Sheets,
                file.Options,
            });
            await CallAsync("Job", new { item.Id, Files = files });
        }

        if (cancelled is { } job)
        {
            await CallAsync("Cancelled", job);
        }
    }

    protected override async Task AskAsync()
    {
        using var late = new CancellationTokenSource(options.ProbeTime, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(late.Token, Ended);
        try
        {
            await client.InvokeAsync<object?>("Alive", limit.Token);
        }
        catch (HubException) when (!limit.IsCancellationRequested)
        {
            // "there is no such method": a page that answers so is there as well
        }
    }

    private async Task CallAsync(string method, object argument) =>
        await page.WriteAsync(HubRecords.Call(method, argument), Ended);
}
