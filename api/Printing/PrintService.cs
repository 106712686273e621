namespace Actors.Api.Printing;

/// <summary>Has a terminal print files, by its QR token or for its own people, and do what the staff say.</summary>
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
    /// <summary>How long a command is repeated that gets no answer.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <summary>Queues files as one job, or says why not; then nothing is queued and nothing held back.</summary>
    /// <param name="token">The QR token that was scanned, without prefix; null when the terminal's own people ask.</param>
    /// <param name="surname">The surname that the owner of each file must have; null when the pins are enough.</param>
    public async Task<PrintAnswer> PrintAsync(
        string terminal,
        string? token,
        ImmutableArray<string> pins,
        string? surname,
        CancellationToken cancellationToken
    )
    {
        var files = await Task.WhenAll(
            pins.Select(pin =>
                PinLimiter.IsPossible(pin)
                    ? grains.GetPrintFileGrain(pin).GetAsync()
                    : Task.FromResult<PrintFileInfo?>(null)
            )
        );
        if (files.Count(file => file is null || !IsOf(file, surname)) is > 0 and var missing)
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
                file.Options.Numbered(file.Pages),
                file.Sheets,
                file.Owner?.Id,
                Guid.NewGuid(),
                file.Name
            )),
        ];
        if (await ReserveAsync(queued) is { } refused)
        {
            return refused;
        }

        var command = new QueuePrint(Guid.NewGuid(), token, queued);
        // first where its owners look for it: a job that is queued and not found would be printed and never seen
        var place = new PrintJobPlace(command.Id, terminal);
        var areBound = await Task.WhenAll(
            queued.Select(file => grains.GetPrintFileGrain(file.Pin).BindJobAsync(file.File, place))
        );
        var status = areBound.Contains(false)
            ? QueueStatus.Full
            : await Retry.UntilAnsweredAsync(
                _ => grains.GetTerminalGrain(terminal).PrintAsync(command),
                Patience,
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

    /// <summary>Puts members in, each in place of those that have one of its numbers; all or none.</summary>
    public Task<int> PutMembersAsync(
        Caller caller,
        ImmutableArray<NewMember> list,
        CancellationToken cancellationToken
    ) => audit.DoAsync(caller, Scopes.PrintUserCreate, $"{list.Length} members", async () =>
        {
            caller.Needs(Scopes.PrintUserUpdate);
            caller.Needs(Scopes.PrintUserDelete);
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

    /// <summary>Members by the order of their coming.</summary>
    /// <param name="after">The id of the last one of the page before.</param>
    public async ValueTask<ImmutableArray<PrintOwner>> ListMembersAsync(
        Caller caller,
        long after,
        int limit,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.PrintUserUpdate);
        await audit.AddAccessAsync(caller);
        return await members.ListAsync(after, limit, cancellationToken);
    }

    /// <summary>Forgets the members that have this number.</summary>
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

    /// <summary>Whether a file's owner has this surname, in upper case; null is everybody's.</summary>
    public static bool IsOf(PrintFileInfo file, string? surname) =>
        surname is null || (file.Owner is { } owner && NameKey.AreSame(owner.Surname, surname));

    /// <summary>Holds back the sheets of each owner; the problem when one has too few, and then nothing is held back.</summary>
    private async Task<PrintAnswer?> ReserveAsync(ImmutableArray<QueuedFile> files)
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

/// <summary>What came of asking for a print: the job, or why there is none.</summary>
internal sealed record PrintAnswer(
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
/// Pins are short, and whoever guesses may have many addresses: beside the limit for each asker there is one for all strangers
/// together. While it is reached, a pin is answered to those who give its owner's surname as well.
/// </summary>
internal sealed class PinLimiter(GuessLimiter limiter, AttemptCounter counter, IOptions<PrintingOptions> options)
{
    private const int MaxPin = 64;

    /// <summary>Whether a text can be a pin; others are nobody's, and no key of a grain.</summary>
    public static bool IsPossible(string pin) => pin.Length is > 0 and <= MaxPin && pin.All(char.IsAsciiLetterOrDigit);

    /// <summary>Who asks: a terminal, another token, or an address.</summary>
    public (GuessKind Kind, Asker Asker) AskerOf(HttpContext http) =>
        TerminalNames.IdOf(http.User) is { } terminal ? TerminalOf(terminal)
        : limiter.AskerOf(http, GuessKind.Pins) is { IsTrusted: false } stranger
            ? (GuessKind.Pins, stranger with { Limit = options.Value.PinMisses })
        : (GuessKind.Pins, Asker.Trusted);

    public (GuessKind Kind, Asker Asker) TerminalOf(string terminal) =>
        (GuessKind.TerminalPins, new Asker("terminal " + terminal, options.Value.TerminalPinMisses));

    /// <summary>Has a guess judged, unless there were too many; a wrong one is counted.</summary>
    /// <param name="surname">The surname that was given with the pin, or null.</param>
    /// <param name="ask">Judges it: by the pin alone, or with a surname that has to be the owner's.</param>
    public async Task<Guess<T>> JudgeAsync<T>(
        (GuessKind Kind, Asker Asker) who,
        string? surname,
        Func<string?, Task<T>> ask,
        Func<T, bool> isFailedAttempt,
        CancellationToken cancellationToken
    )
    {
        var (kind, asker) = who;
        if (asker.IsTrusted)
        {
            return new(Wait: null, await ask(null));
        }

        var isTerminal = kind == GuessKind.TerminalPins;
        var total = isTerminal ? options.Value.TotalTerminalPinMisses : options.Value.TotalPinMisses;
        var all = await counter.CountAsync(kind.Name, guesser: null, cancellationToken);
        var isShort = all.Value >= total;
        if (isShort && isTerminal)
        {
            // nobody gives a surname there: those where nobody was wrong go on
            asker = asker with { Limit = 1 };
        }
        else if (isShort && string.IsNullOrWhiteSpace(surname))
        {
            return new(GuessLimiter.Until(all, total), default, PrintProblems.SurnameNeeded);
        }

        var needed = isShort && !isTerminal ? MemberEndpoints.Normalize(surname!) : null;
        var guess = await limiter.JudgeAsync(
            kind,
            asker,
            about: null,
            () => ask(needed),
            isFailedAttempt,
            cancellationToken
        );
        if (guess.Wait is not null || !isFailedAttempt(guess.Value!))
        {
            return guess;
        }

        await counter.AddAsync(kind.Name, guesser: null, cancellationToken);
        // which of both was wrong is not told
        return needed is null ? guess : new(GuessLimiter.Until(all, total), default, PrintProblems.SurnameNeeded);
    }
}

/// <summary>Routes with a pin in their path: who guesses is judged before anything is done.</summary>
internal sealed class PinGuessFilter(PinLimiter limiter, RecentPins recent, IGrainFactory grains) : IEndpointFilter
{
    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        var pin = (string)http.Request.RouteValues["pin"]!;
        var needsSurname = false;
        var guess = await limiter.JudgeAsync(
            limiter.AskerOf(http),
            http.Request.Query["surname"],
            surname =>
            {
                needsSurname = surname is not null;
                return IsThereAsync(pin, surname);
            },
            isThere => !isThere && (needsSurname || !recent.Contains(pin)),
            http.RequestAborted
        );
        return guess switch
        {
            { Wait: { } wait } => http.TooManyAttempts(wait, guess.Problem),
            { Value: true } => await next(context),
            // of a look-up the words are those of several files
            _ when HttpMethods.IsGet(http.Request.Method) => PrintProblems.FilesMissing(1).ToResult(),
            _ => PrintProblems.PinUnknown(PinLimiter.IsPossible(pin) ? pin : "").ToResult(),
        };
    }

    private async Task<bool> IsThereAsync(string pin, string? surname)
    {
        if (
            !PinLimiter.IsPossible(pin)
            || await grains.GetPrintFileGrain(pin).GetAsync() is not { } file
            || !PrintService.IsOf(file, surname)
        )
        {
            return false;
        }

        recent.Add(pin);
        return true;
    }
}

/// <summary>
/// Pins that were right of late. When their file has expired, its owner's page still asks for it once, and so does the next
/// one behind the same address: that is nobody who guesses.
/// </summary>
internal sealed class RecentPins
{
    /// <summary>So many are kept at least, and twice as many at most.</summary>
    public const int Kept = 10_000;

    private readonly Lock _lock = new();
    private HashSet<string> _newer = new(StringComparer.OrdinalIgnoreCase);
    private HashSet<string> _older = new(StringComparer.OrdinalIgnoreCase);

    public void Add(string pin)
    {
        lock (_lock)
        {
            if (_newer.Count == Kept && !_newer.Contains(pin))
            {
                (_older, _newer) = (_newer, _older);
                _newer.Clear();
            }

            _newer.Add(pin);
        }
    }

    /// <summary>Whether it was right of late, at this process.</summary>
    public bool Contains(string pin)
    {
        lock (_lock)
        {
            return _newer.Contains(pin) || _older.Contains(pin);
        }
    }
}

/// <summary>Whether a surname and a number are a member's. Numbers follow each other: whatever route asks, wrong ones count.</summary>
internal sealed class MemberLookup(MemberDirectory members, GuessLimiter limiter, IOptions<PrintingOptions> options)
{
    private const int MaxSurname = 64;

    /// <summary>The member, or how long the caller has to wait.</summary>
    public Task<Guess<PrintOwner?>> FindAsync(HttpContext http, string surname, string number)
    {
        // guesses are counted for all spellings of a surname together
        (surname, number) = (NameKey.Of(MemberEndpoints.Normalize(surname)), MemberEndpoints.Normalize(number));
        return limiter.JudgeAsync(
            GuessKind.Members,
            limiter.AskerOf(http, GuessKind.Members),
            about: surname.Length > MaxSurname ? surname[..MaxSurname] : surname,
            () => members.FindAsync(surname, number, options.Value.AllowStudentNumber, http.RequestAborted).AsTask(),
            static member => member is null,
            http.RequestAborted
        );
    }
}
