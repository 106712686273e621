namespace Actors.Api.Printing;

/// <summary>The routes with which staff manage terminals and send commands to them.</summary>
internal static class TerminalEndpoints
{
    private const int MaxBodyBytes = 16 << 10;

    public static void MapTerminals(this IEndpointRouteBuilder api)
    {
        var terminals = api.MapGroup("/terminals").RequireScope(PrintScopes.TerminalService);
        terminals
            .MapPost("", CreateAsync)
            .WithName("createTerminal")
            .WithAuditAction(PrintAudit.CreateTerminal)
            .WithSummary("Creates a terminal. Its API token is returned only in this response.")
            .Produces<CreatedTerminal>(StatusCodes.Status201Created);
        terminals
            .MapGet("", ListAsync)
            .WithName("listTerminals")
            .WithSummary(
                "Lists the terminals with their connection status and recent jobs, oldest first. "
                    + "Searches by name, and sorts by `name`, `seenAt` or `printer` (faults first)."
            );
        terminals
            .MapGet(
                "{terminalId}",
                (string terminalId, Caller caller, TerminalService terminalService, HttpContext http) =>
                    terminalService.GetTerminalAsync(caller, terminalId, http.RequestAborted)
            )
            .WithName("getTerminal")
            .WithSummary("Returns a terminal and its recent jobs.");
        terminals
            .MapDelete("{terminalId}/jobs/{jobId}", CancelJobAsync)
            .WithName("cancelTerminalJob")
            .WithAuditAction(PrintAudit.CancelJob)
            .WithSummary("Cancels a job, even if the terminal has received it. Its sheets are not charged.")
            .Produces(StatusCodes.Status204NoContent);
        terminals
            .MapDelete("{terminalId}/pin-lock", UnlockAsync)
            .WithName("unlockTerminal")
            .WithAuditAction(PrintAudit.UnlockTerminal)
            .WithSummary("Lifts the lock that wrong PINs put on a terminal. Answers 409 if it is not locked.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status409Conflict);
        terminals
            .MapPatch("{terminalId}", RenameAsync)
            .WithName("renameTerminal")
            .WithAuditAction(PrintAudit.RenameTerminal)
            .WithSummary("Renames a terminal.")
            .Produces(StatusCodes.Status204NoContent);
        terminals
            .MapDelete("{terminalId}", RemoveAsync)
            .WithName("removeTerminal")
            .WithAuditAction(PrintAudit.RemoveTerminal)
            .WithSummary("Cancels a terminal's jobs and revokes its API token.")
            .Produces(StatusCodes.Status204NoContent);
        terminals
            .MapPost("{terminalId}/commands", SendCommandAsync)
            .WithName("commandTerminal")
            .WithAuditAction(PrintAudit.CommandTerminal)
            .WithSummary("Queues a command for a terminal: check for updates, or reboot.")
            .Produces(StatusCodes.Status204NoContent);
    }

    public static RouteHandlerBuilder MapPrintApiUpdate(this IEndpointRouteBuilder print) =>
        MapPrintApiCommand(print, "update", TerminalCommand.Update)
            .WithSummary("Tells a terminal to check for software updates.");

    public static RouteHandlerBuilder MapPrintApiReboot(this IEndpointRouteBuilder print) =>
        MapPrintApiCommand(print, "reboot", TerminalCommand.Reboot).WithSummary("Tells a terminal to reboot.");

    /// <summary>Maps one of print-api's command routes, which identify a terminal by its API token.</summary>
    private static RouteHandlerBuilder MapPrintApiCommand(
        IEndpointRouteBuilder print,
        string route,
        TerminalCommand command
    ) =>
        print
            .MapPost(
                $"/admin/{route}",
                (HttpContext http, Caller caller, TokenService tokens, TerminalService terminals) =>
                    SendCommandByTerminalTokenAsync(http, caller, tokens, terminals, command)
            )
            .RequireScope(PrintScopes.TerminalService)
            .WithAuditAction(PrintAudit.CommandTerminal)
            .LimitAttempts(PrintGuesses.Terminals, PrintProblems.UnknownTerminal)
            .ProducesPrintApiValidationErrors()
            .Produces<PrintApiResponses.PrintApiSuccess>()
            .WithExample(PrintExamples.TerminalCommandRequest, PrintExamples.OkResponse);

    private static async Task<IResult> CreateAsync(
        TerminalNameRequest body,
        Caller caller,
        TerminalService terminals,
        CancellationToken cancellationToken
    )
    {
        var (token, secret) = await terminals.CreateTerminalAsync(caller, body.Name, cancellationToken);
        return Results.Created($"/api/print/terminals/{token.Id}", new CreatedTerminal(token.Id, secret, token.Name));
    }

    private static async Task<ListPage<TerminalResponse>> ListAsync(
        [AsParameters] ListQuery query,
        Caller caller,
        TerminalService terminals,
        CancellationToken cancellationToken
    ) => TerminalService.GetPage(await terminals.ListTerminalsAsync(caller, cancellationToken), query);

    private static async Task<IResult> CancelJobAsync(
        string terminalId,
        Guid jobId,
        Caller caller,
        TerminalService terminals,
        CancellationToken cancellationToken
    )
    {
        await terminals.CancelTerminalJobAsync(caller, terminalId, jobId, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> UnlockAsync(
        string terminalId,
        Caller caller,
        TerminalService terminals,
        CancellationToken cancellationToken
    )
    {
        await terminals.UnlockTerminalAsync(caller, terminalId, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> RenameAsync(
        string terminalId,
        TerminalNameRequest body,
        Caller caller,
        TerminalService terminals,
        CancellationToken cancellationToken
    )
    {
        await terminals.RenameTerminalAsync(caller, terminalId, body.Name, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> RemoveAsync(
        string terminalId,
        Caller caller,
        TerminalService terminals,
        CancellationToken cancellationToken
    )
    {
        await terminals.RemoveTerminalAsync(caller, terminalId, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> SendCommandAsync(
        string terminalId,
        TerminalCommandRequest body,
        Caller caller,
        TerminalService terminals,
        CancellationToken cancellationToken
    )
    {
        await terminals.CommandAsync(caller, terminalId, body.Command, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> SendCommandByTerminalTokenAsync(
        HttpContext http,
        Caller caller,
        TokenService tokens,
        TerminalService terminals,
        TerminalCommand command
    )
    {
        var body = await PrintApiRequestBodies.ReadAsync<PrintApiCommandRequest>(http, MaxBodyBytes);
        var terminal = await tokens.FindCallerAsync(body.TerminalToken!, http.RequestAborted);
        if (terminal?.Scopes.Contains(PrintScopes.QrTaskGet) is not true)
        {
            return PrintProblems.UnknownTerminal.ToResult();
        }

        await terminals.CommandAsync(caller, terminal.Id, command, http.RequestAborted);
        return FileEndpoints.CreateOkResponse();
    }

    private sealed record PrintApiCommandRequest(
        [property: Required(AllowEmptyStrings = true, ErrorMessage = PrintApiRequestBodies.MissingFieldMessage)]
            string? TerminalToken = null
    );
}

/// <summary>A request to create or rename a terminal.</summary>
public sealed record TerminalNameRequest(
    [property: Required, StringLength(TokenService.MaxNameLength, MinimumLength = 1)] string Name
);

/// <summary>A newly created terminal.</summary>
/// <param name="Token">The terminal's API token. It is returned only once.</param>
public sealed record CreatedTerminal(string Id, string Token, string Name);

/// <summary>A command to a terminal.</summary>
/// <param name="Command">Either update or reboot.</param>
public sealed record TerminalCommandRequest([property: Required] TerminalCommand Command);
