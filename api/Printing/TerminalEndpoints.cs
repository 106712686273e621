using System.Collections.Frozen;
using System.Security.Claims;

namespace Actors.Api.Printing;

/// <summary>Terminals, for the staff, and commands to them.</summary>
internal static class TerminalEndpoints
{
    private const int MaxBodyBytes = 16 << 10;

    public static void MapTerminals(this IEndpointRouteBuilder api)
    {
        var terminals = api.MapGroup("/terminals").RequireScope(Scopes.PrintTerminalService);
        terminals
            .MapPost("", CreateAsync)
            .WithName("createTerminal")
            .WithSummary("Makes a terminal's token; its secret is in this answer and nowhere else.")
            .Produces<CreatedTerminal>(StatusCodes.Status201Created)
            .ProducesValidationProblem();
        terminals
            .MapGet("", ListAsync)
            .WithName("listTerminals")
            .WithSummary("The terminals, whether they are there, and their jobs of late.")
            .Produces<TerminalList>();
        terminals
            .MapGet("{id}", (string id, Caller caller, PrintService print, HttpContext http) =>
                print.GetTerminalAsync(caller, id, http.RequestAborted)
            )
            .WithName("getTerminal")
            .WithSummary("A terminal and its latest jobs.")
            .ProducesProblem(StatusCodes.Status404NotFound);
        terminals
            .MapDelete("{id}/jobs/{jobId}", CancelJobAsync)
            .WithName("cancelTerminalJob")
            .WithSummary("Cancels a job even if the terminal has it; its sheets are not counted.")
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
            .WithSummary("Has a terminal look for a new version of itself, or start again.")
            .Produces(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable)
            .ProducesValidationProblem();
    }

    /// <summary>Commands as print-api has them: by the terminal's token.</summary>
    public static void MapAdmin(this IEndpointRouteBuilder print)
    {
        Map("update", TerminalCommand.Update, "Has a terminal look for a new version of itself.");
        Map("reboot", TerminalCommand.Reboot, "Has a terminal start again.");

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
        return FileEndpoints.Done();
    }

    private sealed record CommandBody(
        [property: Required(AllowEmptyStrings = true, ErrorMessage = PrintBodies.Missing)] string? TerminalToken = null
    );
}

/// <summary>Which tokens are terminals, and what these are called, without reading all tokens for each who asks.</summary>
internal sealed class TerminalNames(TokenService tokens, TimeProvider time)
{
    private static readonly TimeSpan Fresh = TimeSpan.FromSeconds(30);

    private volatile Tuple<FrozenDictionary<string, string>, DateTimeOffset>? _known;

    /// <summary>Whether a token is a terminal's: an admin may do what a terminal does, and is none.</summary>
    public static bool IsTerminal(ImmutableArray<string> scopes) =>
        scopes.Contains(Scopes.PrintQrTaskGet) && !scopes.Contains(Scopes.Admin);

    /// <summary>The id of the terminal that calls; null when it is none.</summary>
    public static string? IdOf(ClaimsPrincipal user) =>
        Caller.HasScope(user, Scopes.PrintQrTaskGet) && !Caller.HasScope(user, Scopes.Admin) ? Caller.IdOf(user) : null;

    /// <summary>The name of a terminal; null when it is none any more.</summary>
    public async ValueTask<string?> FindAsync(string terminal, CancellationToken cancellationToken) =>
        _known is var (names, until) && until > time.GetUtcNow() && names.TryGetValue(terminal, out var name)
            ? name
            : (await AllAsync(cancellationToken)).GetValueOrDefault(terminal);

    /// <summary>The names by id, as they are now.</summary>
    public async ValueTask<FrozenDictionary<string, string>> AllAsync(CancellationToken cancellationToken)
    {
        var names = (await tokens.ListAsync(cancellationToken))
            .Where(token => IsTerminal(token.Scopes))
            .ToFrozenDictionary(token => token.Id, token => token.Name, StringComparer.Ordinal);
        _known = Tuple.Create(names, time.GetUtcNow() + Fresh);
        return names;
    }
}

/// <summary>The name of a terminal to make or rename.</summary>
public sealed record NewTerminal(
    [property: Required, StringLength(TokenService.MaxNameLength, MinimumLength = 1)] string Name
);

/// <summary>A terminal that was just made; its secret is shown this once.</summary>
/// <param name="Token">What it comes with.</param>
public sealed record CreatedTerminal(string Id, string Token, string Name);

/// <summary>The terminals.</summary>
/// <param name="Terminals">The oldest first.</param>
public sealed record TerminalList(ImmutableArray<TerminalBody> Terminals);

/// <summary>A terminal.</summary>
/// <param name="SeenAt">When it was there last, or null.</param>
/// <param name="Waiting">Jobs and commands that it has not taken.</param>
/// <param name="Jobs">The newest first; a few.</param>
/// <param name="Printer">Null while the terminal has reported nothing.</param>
public sealed record TerminalBody(
    string Id,
    string Name,
    bool Connected,
    DateTimeOffset? SeenAt,
    int Waiting,
    ImmutableArray<JobBody> Jobs,
    PrinterStatus? Printer
);

/// <summary>A job of a terminal.</summary>
/// <param name="Sheet">At which sheet, when the terminal says so.</param>
/// <param name="Reason">Why it stands or failed, when the terminal says so.</param>
/// <param name="IsOpen">Whether it has not ended, and can be cancelled.</param>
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
    internal static JobBody Of(PrintJobInfo job, bool isOpen) =>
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
/// <param name="Command">update or reboot.</param>
public sealed record NewCommand([property: Required] TerminalCommand Command);
