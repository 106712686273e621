namespace Actors.Api.Printing;

/// <summary>Queues print jobs, and manages members and terminals for staff.</summary>
internal sealed partial class PrintService(
    IGrainFactory grains,
    TokenService tokens,
    TerminalNames names,
    MemberDirectory members,
    PrintFacts facts,
    AuditTrail audit,
    TimeProvider time,
    QuotaStore quotas,
    PrinterStore printers,
    PublicOptions organisation,
    IOptions<PrintingOptions> options
)
{
    /// <summary>How long a grain call that gets no response is retried.</summary>
    public static readonly TimeSpan RetryTimeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Queues files as one job. If the job is rejected, nothing is queued and no sheets stay reserved.
    /// </summary>
    /// <param name="token">The scanned QR token without its prefix, or null for a PIN typed at the terminal.</param>
    /// <param name="surname">The surname that each file's owner must have, or null if the PINs are sufficient.</param>
    public async Task<PrintResult> PrintAsync(
        string terminal,
        string? token,
        ImmutableArray<string> pins,
        string? surname,
        CancellationToken cancellationToken
    )
    {
        var files = await Task.WhenAll(
            pins.Select(pin =>
                PinLimiter.IsWellFormed(pin)
                    ? grains.GetPrintFileGrain(pin).GetAsync()
                    : Task.FromResult<PrintFileInfo?>(null)
            )
        );
        var missing = files.Count(file => file is null || !MatchesSurname(file, surname));
        if (missing > 0)
        {
            return PrintProblems.FilesMissing(missing);
        }

        if (files.Any(file => !file!.IsUploaded))
        {
            return new(PrintProblems.NotUploaded);
        }

        ImmutableArray<QueuedFile> queued =
        [
            .. files.Select(file => new QueuedFile(
                file!.Id,
                file.Pin,
                file.StoredName!,
                file.Options.WithExplicitPages(file.Pages),
                file.Sheets,
                file.Owner?.Id,
                Guid.NewGuid(),
                file.Name
            )),
        ];
        if (await ReserveAsync(queued) is { } rejection)
        {
            return rejection;
        }

        var command = new QueuePrint(Guid.NewGuid(), token, queued);
        // Link the files to the job before queuing it. Otherwise a job could print without its owners seeing it.
        var place = new PrintJobLocation(command.Id, terminal);
        var areBound = await Task.WhenAll(
            queued.Select(file => grains.GetPrintFileGrain(file.Pin).BindJobAsync(file.File, place))
        );
        var status = areBound.Contains(false)
            ? QueueStatus.Full
            : await Retry.ExecuteAsync(
                _ => grains.GetTerminalGrain(terminal).PrintAsync(command),
                RetryTimeout,
                time,
                cancellationToken
            );
        if (status is QueueStatus.Queued)
        {
            return new(Problem: null, Job: new PrintedJob(command.Id, queued.Length, queued.Sum(file => file.Sheets)));
        }

        await grains.ReleaseSheetsAsync(queued);
        return new(status is QueueStatus.UnknownToken ? PrintProblems.UnknownQr : PrintProblems.TerminalFull);
    }

    /// <summary>Creates or replaces members by union or student number, atomically.</summary>
    public Task<int> PutMembersAsync(
        Caller caller,
        ImmutableArray<NewMember> list,
        CancellationToken cancellationToken
    ) => audit.DoAsync(caller, Scopes.PrintUserCreate, $"{list.Length} members", async () =>
        {
            caller.EnsureScope(Scopes.PrintUserUpdate);
            caller.EnsureScope(Scopes.PrintUserDelete);
            if (
                HasDuplicates(list.Select(member => member.UnionNumber))
                || HasDuplicates(list.Select(member => member.StudentNumber))
            )
            {
                throw new ProblemException(PrintProblems.DuplicateMembers);
            }

            await members.ReplaceAsync(list, cancellationToken);
            return list.Length;
        });

    /// <summary>Lists members in the order in which they were added.</summary>
    /// <param name="after">The id of the last member on the previous page.</param>
    public async ValueTask<ImmutableArray<PrintOwner>> ListMembersAsync(
        Caller caller,
        long after,
        int limit,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(Scopes.PrintUserUpdate);
        await audit.AddAccessAsync(caller);
        return await members.ListAsync(after, limit, cancellationToken);
    }

    /// <summary>Deletes the members that have this number.</summary>
    public async Task<bool> DeleteMemberAsync(Caller caller, string number, CancellationToken cancellationToken)
    {
        // The number is a credential and is masked in the audit log, so the record names the members by id.
        var ids = await members.FindIdsAsync(number, cancellationToken);
        var about = string.Join(", ", ids.Select(id => $"member {id}"));
        return await audit.DoAsync(caller, Scopes.PrintUserDelete, about, async () =>
            await members.DeleteAsync(number, cancellationToken)
                ? true
                : throw new ProblemException(Problem.NotFound, "No member has this number.")
        );
    }

    private static bool HasDuplicates(IEnumerable<string?> numbers) =>
        numbers.OfType<string>().CountBy(static number => number).Any(static count => count.Value > 1);

    /// <summary>
    /// Returns whether the file's owner has this upper-case surname. A null surname matches any file.
    /// </summary>
    public static bool MatchesSurname(PrintFileInfo file, string? surname) =>
        surname is null || (file.Owner is { } owner && NameKey.AreSame(owner.Surname, surname));

    /// <summary>
    /// Reserves sheets from each owner's quota. If one is exceeded, releases all and returns the error.
    /// </summary>
    private async Task<PrintResult?> ReserveAsync(ImmutableArray<QueuedFile> files)
    {
        var reserved = new List<QueuedFile>();
        foreach (var owner in files.Where(file => file.Owner is not null).GroupBy(file => file.Owner!.Value))
        {
            var outcome = await grains
                .GetPrintQuotaGrain(owner.Key)
                .ReserveAsync([.. owner.Select(file => new SheetReservation(file.Print, file.Sheets))]);
            if (!outcome.IsReserved)
            {
                await grains.ReleaseSheetsAsync(reserved);
                return PrintProblems.QuotaExceeded(outcome.Limit, outcome.Left);
            }

            reserved.AddRange(owner);
        }

        return null;
    }
}

/// <summary>A job that was queued.</summary>
public sealed record PrintedJob(Guid Id, int Files, int Sheets);

/// <summary>The result of a print request: either the queued job, or a problem with optional custom messages.</summary>
internal sealed record PrintResult(
    Problem? Problem,
    string? English = null,
    string? Russian = null,
    PrintedJob? Job = null
)
{
    public bool IsFailedAttempt => Problem == PrintProblems.FilesUnknown;

    public IResult ToResult() => Russian is null ? Problem!.ToResult(English) : Problem!.ToResult(English!, Russian);
}

/// <summary>
/// Rate-limits PIN guesses. PINs are short and an attacker may have many addresses, so there is a global limit for
/// untrusted clients as well as a limit per client. Above the global limit, a PIN also requires its owner's surname.
/// </summary>
internal sealed class PinLimiter(GuessLimiter limiter, AttemptCounter counter, IOptions<PrintingOptions> options)
{
    private const int MaxPinLength = 64;

    /// <summary>Returns whether a text has the form of a PIN. Other text must not be used as a grain key.</summary>
    public static bool IsWellFormed(string pin) =>
        pin.Length is > 0 and <= MaxPinLength && pin.All(char.IsAsciiLetterOrDigit);

    /// <summary>Identifies the client to rate-limit: a terminal, another token or a network address.</summary>
    public (GuessKind Kind, Requester Asker) GetClient(HttpContext http)
    {
        if (TerminalNames.GetTerminalId(http.User) is { } terminal)
        {
            return GetTerminalClient(terminal);
        }

        var client = limiter.GetRequester(http, GuessKind.Pins);
        if (client.IsTrusted)
        {
            return (GuessKind.Pins, Requester.Trusted);
        }

        return (GuessKind.Pins, client with { Limit = options.Value.PinMisses });
    }

    public (GuessKind Kind, Requester Asker) GetTerminalClient(string terminal) =>
        (GuessKind.TerminalPins, new Requester("terminal " + terminal, options.Value.TerminalPinMisses));

    /// <summary>Runs an attempt unless the client is rate-limited, and counts the attempt if it fails.</summary>
    /// <param name="surname">The surname sent with the PIN, or null.</param>
    /// <param name="attempt">Runs the attempt. Receives the surname that the owner must have, or null for any.</param>
    public async Task<GuessResult<T>> AttemptAsync<T>(
        (GuessKind Kind, Requester Asker) limitedClient,
        string? surname,
        Func<string?, Task<T>> attempt,
        Func<T, bool> isFailedAttempt,
        CancellationToken cancellationToken
    )
    {
        var (kind, asker) = limitedClient;
        if (asker.IsTrusted)
        {
            return new(Wait: null, await attempt(null));
        }

        var isTerminal = kind == GuessKind.TerminalPins;
        var globalLimit = isTerminal ? options.Value.TotalTerminalPinMisses : options.Value.TotalPinMisses;
        var globalFailures = await counter.CountAsync(kind.Name, guesser: null, cancellationToken);
        var isGlobalLimitReached = globalFailures.Value >= globalLimit;
        if (isGlobalLimitReached && isTerminal)
        {
            // Terminals cannot send a surname, so allow only those that have had no failed attempt.
            asker = asker with { Limit = 1 };
        }
        else if (isGlobalLimitReached && string.IsNullOrWhiteSpace(surname))
        {
            return new(GuessLimiter.GetRetryAfter(globalFailures, globalLimit), default, PrintProblems.SurnameNeeded);
        }

        var requiredSurname = isGlobalLimitReached && !isTerminal ? MemberEndpoints.Normalize(surname!) : null;
        var guess = await limiter.EvaluateAsync(
            kind,
            asker,
            target: null,
            () => attempt(requiredSurname),
            isFailedAttempt,
            cancellationToken
        );
        if (guess.Wait is not null || !isFailedAttempt(guess.Value!))
        {
            return guess;
        }

        await counter.AddAsync(kind.Name, guesser: null, cancellationToken);
        // Do not reveal whether the PIN or the surname was wrong.
        return requiredSurname is null
            ? guess
            : new(GuessLimiter.GetRetryAfter(globalFailures, globalLimit), default, PrintProblems.SurnameNeeded);
    }
}

/// <summary>Checks and rate-limits the PIN in the route before the endpoint runs.</summary>
internal sealed class PinGuessFilter(PinLimiter limiter, RecentPins recent, IGrainFactory grains) : IEndpointFilter
{
    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        var pin = (string)http.Request.RouteValues["pin"]!;
        var needsSurname = false;
        var guess = await limiter.AttemptAsync(
            limiter.GetClient(http),
            http.Request.Query["surname"],
            surname =>
            {
                needsSurname = surname is not null;
                return ExistsAsync(pin, surname);
            },
            exists => !exists && (needsSurname || !recent.Contains(pin)),
            http.RequestAborted
        );
        return guess switch
        {
            { Wait: { } wait } => http.TooManyAttempts(wait, guess.Problem),
            { Value: true } => await next(context),
            // For GET, print-api uses the "file(s) not found" message.
            _ when HttpMethods.IsGet(http.Request.Method) => PrintProblems.FilesMissing(1).ToResult(),
            _ => PrintProblems.PinUnknown(PinLimiter.IsWellFormed(pin) ? pin : "").ToResult(),
        };
    }

    private async Task<bool> ExistsAsync(string pin, string? surname)
    {
        if (
            !PinLimiter.IsWellFormed(pin)
            || await grains.GetPrintFileGrain(pin).GetAsync() is not { } file
            || !PrintService.MatchesSurname(file, surname)
        )
        {
            return false;
        }

        recent.Add(pin);
        return true;
    }
}

/// <summary>
/// A cache of recently valid PINs, which do not count as guesses. The owner's page requests a file once more after it
/// has expired, and those requests would otherwise add up to block users who share a network address.
/// </summary>
internal sealed class RecentPins
{
    /// <summary>
    /// The size of each of the two generations. The cache keeps at least this many of the latest PINs.
    /// </summary>
    public const int GenerationSize = 10_000;

    private readonly Lock _lock = new();
    private HashSet<string> _newer = new(StringComparer.OrdinalIgnoreCase);
    private HashSet<string> _older = new(StringComparer.OrdinalIgnoreCase);

    public void Add(string pin)
    {
        lock (_lock)
        {
            if (_newer.Count == GenerationSize && !_newer.Contains(pin))
            {
                (_older, _newer) = (_newer, _older);
                _newer.Clear();
            }

            _newer.Add(pin);
        }
    }

    /// <summary>Returns whether this API process recently saw the PIN as valid.</summary>
    public bool Contains(string pin)
    {
        lock (_lock)
        {
            return _newer.Contains(pin) || _older.Contains(pin);
        }
    }
}

/// <summary>
/// Finds a member by surname and number. Numbers are sequential and easy to guess, so failed lookups from all routes
/// count towards one rate limit.
/// </summary>
internal sealed class MemberLookup(MemberDirectory members, GuessLimiter limiter, IOptions<PrintingOptions> options)
{
    private const int MaxSurnameLength = 64;

    /// <summary>Returns the member, if any, or the time that a rate-limited caller must wait.</summary>
    public Task<GuessResult<PrintOwner?>> FindAsync(HttpContext http, string surname, string number)
    {
        // Count all spellings of a surname together.
        surname = NameKey.From(MemberEndpoints.Normalize(surname));
        number = MemberEndpoints.Normalize(number);
        return limiter.EvaluateAsync(
            GuessKind.Members,
            limiter.GetRequester(http, GuessKind.Members),
            target: surname.Length > MaxSurnameLength ? surname[..MaxSurnameLength] : surname,
            () => members.FindAsync(surname, number, options.Value.AllowStudentNumber, http.RequestAborted).AsTask(),
            static member => member is null,
            http.RequestAborted
        );
    }
}
