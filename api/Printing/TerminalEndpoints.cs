using System.Collections.Frozen;
using System.Security.Claims;

namespace Actors.Api.Printing;

/// <summary>The routes with which staff manage terminals and send commands to them.</summary>
internal static class TerminalEndpoints
{
    private const int MaxBodyBytes = 16 << 10;

    public static void MapTerminals(this IEndpointRouteBuilder api)
    {
        var terminals = api.MapGroup("/terminals").RequireScope(Scopes.PrintTerminalService);
        terminals
            .MapPost("", CreateAsync)
            .WithName("createTerminal")
            .WithSummary("Creates a terminal. Its token is returned only in this response.")
            .Produces<CreatedTerminal>(StatusCodes.Status201Created)
            .ProducesValidationProblem();
        terminals
            .MapGet("", ListAsync)
            .WithName("listTerminals")
            .WithSummary("Lists the terminals with their connection status and recent jobs.")
            .Produces<TerminalList>();
        terminals
            .MapGet("{id}", (string id, Caller caller, PrintService print, HttpContext http) =>
                print.GetTerminalAsync(caller, id, http.RequestAborted)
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
            .WithSummary("Cancels a terminal's jobs and revokes its token.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status404NotFound);
        terminals
            .MapPost("{id}/commands", CommandAsync)
            .WithName("commandTerminal")
            .WithSummary("Queues a command for a terminal: check for updates, or reboot.")
            .Produces(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable)
            .ProducesValidationProblem();
    }

    /// <summary>Maps print-api's command routes, which identify a terminal by its token.</summary>
    public static void MapAdmin(this IEndpointRouteBuilder print)
    {
        Map("update", TerminalCommand.Update, "Tells a terminal to check for software updates.");
        Map("reboot", TerminalCommand.Reboot, "Tells a terminal to reboot.");

        void Map(string route, TerminalCommand command, string summary) =>
            print
                .MapPost(
                    $"/admin/{route}",
                    (HttpContext http, Caller caller, TokenService tokens, PrintService print) =>
                        CommandByTokenAsync(http, caller, tokens, print, command)
                )
                .RequireScope(Scopes.PrintTerminalService)
                .LimitAttempts(GuessKind.Terminals, PrintProblems.UnknownTerminal)
                .WithExample(PrintExamples.Terminal, PrintExamples.Done)
                .WithSummary(summary);
    }

    private static async Task<IResult> CreateAsync(
        NewTerminal body,
        Caller caller,
        PrintService print,
        CancellationToken cancellationToken
    )
    {
        var (token, secret) = await print.CreateTerminalAsync(caller, body.Name, cancellationToken);
        return Results.Created($"/api/print/terminals/{token.Id}", new CreatedTerminal(token.Id, secret, token.Name));
    }

    private static async Task<TerminalList> ListAsync(
        Caller caller,
        PrintService print,
        CancellationToken cancellationToken
    ) => new(await print.ListTerminalsAsync(caller, cancellationToken));

    private static async Task<IResult> CancelJobAsync(
        string id,
        Guid jobId,
        Caller caller,
        PrintService print,
        CancellationToken cancellationToken
    )
    {
        await print.CancelTerminalJobAsync(caller, id, jobId, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> RenameAsync(
        string id,
        NewTerminal body,
        Caller caller,
        PrintService print,
        CancellationToken cancellationToken
    )
    {
        await print.RenameTerminalAsync(caller, id, body.Name, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> RemoveAsync(
        string id,
        Caller caller,
        PrintService print,
        CancellationToken cancellationToken
    )
    {
        await print.RemoveTerminalAsync(caller, id, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> CommandAsync(
        string id,
        NewCommand body,
        Caller caller,
        PrintService print,
        CancellationToken cancellationToken
    )
    {
        await print.CommandAsync(caller, id, body.Command, cancellationToken);
        return Results.Accepted();
    }

    private static async Task<IResult> CommandByTokenAsync(
        HttpContext http,
        Caller caller,
        TokenService tokens,
        PrintService print,
        TerminalCommand command
    )
    {
        var body = await PrintBodies.ReadAsync<CommandBody>(http, MaxBodyBytes);
        var terminal = await tokens.FindAsync(body.TerminalToken!, http.RequestAborted);
        if (terminal?.Scopes.Contains(Scopes.PrintQrTaskGet) is not true)
        {
            return PrintProblems.UnknownTerminal.ToResult();
        }

        await print.CommandAsync(caller, terminal.Id, command, http.RequestAborted);
        return FileEndpoints.OkResponse();
    }

    private sealed record CommandBody(
        [property: Required(AllowEmptyStrings = true, ErrorMessage = PrintBodies.Missing)] string? TerminalToken = null
    );
}

/// <summary>Identifies terminal tokens, and caches terminal names to avoid listing all tokens per request.</summary>
internal sealed class TerminalNames(TokenService tokens, TimeProvider time)
{
    private static readonly TimeSpan s_cacheLifetime = TimeSpan.FromSeconds(30);

    private volatile Tuple<FrozenDictionary<string, string>, DateTimeOffset>? _cache;

    /// <summary>Returns whether the scopes are a terminal's. An admin token never counts as a terminal.</summary>
    public static bool IsTerminal(ImmutableArray<string> scopes) =>
        scopes.Contains(Scopes.PrintQrTaskGet) && !scopes.Contains(Scopes.Admin);

    /// <summary>Returns the id of the calling terminal, or null if the caller is not a terminal.</summary>
    public static string? GetTerminalId(ClaimsPrincipal user) =>
        Caller.HasScope(user, Scopes.PrintQrTaskGet) && !Caller.HasScope(user, Scopes.Admin)
            ? Caller.GetId(user)
            : null;

    /// <summary>Returns the name of a terminal, or null if the terminal no longer exists.</summary>
    public async ValueTask<string?> FindAsync(string terminal, CancellationToken cancellationToken)
    {
        if (_cache is var (names, until) && until > time.GetUtcNow() && names.TryGetValue(terminal, out var name))
        {
            return name;
        }

        var currentNames = await LoadAllAsync(cancellationToken);
        return currentNames.GetValueOrDefault(terminal);
    }

    /// <summary>Loads the current names by terminal id, and refreshes the cache.</summary>
    public async ValueTask<FrozenDictionary<string, string>> LoadAllAsync(CancellationToken cancellationToken)
    {
        var names = (await tokens.ListAsync(cancellationToken))
            .Where(token => IsTerminal(token.Scopes))
            .ToFrozenDictionary(token => token.Id, token => token.Name, StringComparer.Ordinal);
        _cache = Tuple.Create(names, time.GetUtcNow() + s_cacheLifetime);
        return names;
    }
}

/// <summary>A request to create or rename a terminal.</summary>
public sealed record NewTerminal(
    [property: Required, StringLength(TokenService.MaxNameLength, MinimumLength = 1)] string Name
);

/// <summary>A newly created terminal.</summary>
/// <param name="Token">The secret with which the terminal authenticates. It is returned only once.</param>
public sealed record CreatedTerminal(string Id, string Token, string Name);

/// <summary>The list of terminals.</summary>
/// <param name="Terminals">The terminals, oldest first.</param>
public sealed record TerminalList(ImmutableArray<TerminalBody> Terminals);

/// <summary>A terminal and its current status.</summary>
/// <param name="SeenAt">The time at which the terminal was last connected, or null if it has never connected.</param>
/// <param name="Waiting">The number of jobs and commands that the terminal has not yet received.</param>
/// <param name="Jobs">The unfinished jobs, followed by the most recently finished ones.</param>
/// <param name="Printer">The last reported printer status, or null if the terminal has not reported one.</param>
public sealed record TerminalBody(
    string Id,
    string Name,
    bool Connected,
    DateTimeOffset? SeenAt,
    int Waiting,
    ImmutableArray<JobBody> Jobs,
    PrinterStatus? Printer
);

/// <summary>A print job on a terminal.</summary>
/// <param name="Sheet">The current sheet number, if the terminal reported it.</param>
/// <param name="Reason">Why the job stopped or failed, if the terminal reported a reason.</param>
/// <param name="IsOpen">Whether the job is unfinished and can be cancelled.</param>
public sealed record JobBody(
    Guid Id,
    int Files,
    int Sheets,
    PrintState State,
    int? Sheet,
    string? Reason,
    DateTimeOffset QueuedAt,
    bool IsOpen
)
{
    internal static JobBody From(PrintJobInfo job, bool isOpen) =>
        new(
            job.Id,
            job.Files,
            job.Sheets,
            job.Progress.State,
            job.Progress.Sheet,
            job.Progress.Reason,
            job.QueuedAt,
            isOpen
        );
}

/// <summary>A command to a terminal.</summary>
/// <param name="Command">Either update or reboot.</param>
public sealed record NewCommand([property: Required] TerminalCommand Command);
