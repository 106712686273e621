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
            .WithSummary("Creates a terminal. Its API token is returned only in this response.")
            .Produces<CreatedTerminal>(StatusCodes.Status201Created)
            .ProducesValidationProblem();
        terminals
            .MapGet("", ListAsync)
            .WithName("listTerminals")
            .WithSummary("Lists the terminals with their connection status and recent jobs.")
            .Produces<TerminalList>();
        terminals
            .MapGet("{id}", (string id, Caller caller, TerminalService terminalService, HttpContext http) =>
                terminalService.GetTerminalAsync(caller, id, http.RequestAborted)
            )
            .WithName("getTerminal")
            .WithSummary("Returns a terminal and its recent jobs.")
            .ProducesProblem(StatusCodes.Status404NotFound);
        terminals
            .MapDelete("{id}/jobs/{jobId}", CancelJobAsync)
            .WithName("cancelTerminalJob")
            .WithSummary("Cancels a job, even if the terminal has received it. Its sheets are not charged.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status404NotFound);
        terminals
            .MapPatch("{id}", RenameAsync)
            .WithName("renameTerminal")
            .WithSummary("Renames a terminal.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesValidationProblem();
        terminals
            .MapDelete("{id}", RemoveAsync)
            .WithName("removeTerminal")
            .WithSummary("Cancels a terminal's jobs and revokes its API token.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status404NotFound);
        terminals
            .MapPost("{id}/commands", SendCommandAsync)
            .WithName("commandTerminal")
            .WithSummary("Queues a command for a terminal: check for updates, or reboot.")
            .Produces(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable)
            .ProducesValidationProblem();
    }

    /// <summary>Maps print-api's update and reboot routes, which identify a terminal by its API token.</summary>
    public static void MapPrintApiTerminalCommands(this IEndpointRouteBuilder print)
    {
        Map("update", TerminalCommand.Update, "Tells a terminal to check for software updates.");
        Map("reboot", TerminalCommand.Reboot, "Tells a terminal to reboot.");

        void Map(string route, TerminalCommand command, string summary) =>
            print
                .MapPost(
                    $"/admin/{route}",
                    (HttpContext http, Caller caller, TokenService tokens, TerminalService terminals) =>
                        SendCommandByTerminalTokenAsync(http, caller, tokens, terminals, command)
                )
                .RequireScope(PrintScopes.TerminalService)
                .LimitAttempts(PrintGuesses.Terminals, PrintProblems.UnknownTerminal)
                .WithExample(PrintExamples.TerminalCommandRequest, PrintExamples.OkResponse)
                .WithSummary(summary);
    }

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

    private static async Task<TerminalList> ListAsync(
        Caller caller,
        TerminalService terminals,
        CancellationToken cancellationToken
    ) => new(await terminals.ListTerminalsAsync(caller, cancellationToken));

    private static async Task<IResult> CancelJobAsync(
        string id,
        Guid jobId,
        Caller caller,
        TerminalService terminals,
        CancellationToken cancellationToken
    )
    {
        await terminals.CancelTerminalJobAsync(caller, id, jobId, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> RenameAsync(
        string id,
        TerminalNameRequest body,
        Caller caller,
        TerminalService terminals,
        CancellationToken cancellationToken
    )
    {
        await terminals.RenameTerminalAsync(caller, id, body.Name, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> RemoveAsync(
        string id,
        Caller caller,
        TerminalService terminals,
        CancellationToken cancellationToken
    )
    {
        await terminals.RemoveTerminalAsync(caller, id, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> SendCommandAsync(
        string id,
        TerminalCommandRequest body,
        Caller caller,
        TerminalService terminals,
        CancellationToken cancellationToken
    )
    {
        await terminals.CommandAsync(caller, id, body.Command, cancellationToken);
        return Results.Accepted();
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

/// <summary>The list of terminals.</summary>
/// <param name="Terminals">The terminals, oldest first.</param>
public sealed record TerminalList(ImmutableArray<TerminalResponse> Terminals);

/// <summary>A command to a terminal.</summary>
/// <param name="Command">Either update or reboot.</param>
public sealed record TerminalCommandRequest([property: Required] TerminalCommand Command);
