namespace Actors.Api.Printing;

/// <summary>A file that was taken, or why not.</summary>
internal sealed record Intake(PrintFileInfo? File, PrintAnswer? Refused = null)
{
    public static Intake Of(PrintAnswer refused) => new(File: null, refused);

    public static Intake Of(Problem problem) => Of(new PrintAnswer(problem));
}

/// <summary>The steps by which a document becomes a file with a pin, whether it was uploaded, printed or mailed.</summary>
internal sealed class FileIntake(
    IGrainFactory grains,
    IFileStore store,
    UploadQuota quota,
    UploadSpool spools,
    PdfCheckers checkers,
    DocumentConverter converter,
    TimeProvider time,
    IOptions<PrintingOptions> options
)
{
    /// <summary>A raster is several times as large as its PDF.</summary>
    public const int RasterFactor = 4;
    private const int MaxDraws = 64;

    /// <summary>In the name of a content, which nobody can guess.</summary>
    private const int RandomSymbols = 128;

    /// <inheritdoc cref="UploadSpool.Create"/>
    public SpoolFile NewSpool(Guid file, PrintOwner? owner, string? address, UploadOrigin origin) =>
        spools.Create(file, owner, address, origin);

    /// <summary>Draws a pin.</summary>
    /// <param name="address">What it counts for beside its owner; see <see cref="UploadQuota.AddressOf"/>.</param>
    public async Task<Intake> ReserveAsync(
        ReservePrintFile command,
        string? address,
        CancellationToken cancellationToken
    )
    {
        if (!await quota.BeginAsync(address, command.Id, command.Member))
        {
            return Intake.Of(PrintProblems.TooMuchKept);
        }

        for (var draw = 0; draw < MaxDraws; draw++)
        {
            var file = grains.GetPrintFileGrain(
                RandomNumberGenerator.GetString(options.Value.PinSymbols, options.Value.PinLength)
            );
            if (
                await Retry.UntilAnsweredAsync(
                    _ => file.ReserveAsync(command),
                    PrintService.Patience,
                    time,
                    cancellationToken
                ) is
                { } reserved
            )
            {
                return new(reserved);
            }
        }

        return Intake.Of(PrintProblems.NoPinFree);
    }

    /// <summary>Gives a file its content.</summary>
    /// <param name="conversion">Null where only a PDF is taken, as in print-api's contract.</param>
    public async Task<Intake> AcceptAsync(
        PrintFileInfo file,
        SpoolFile spool,
        PrintTicket? conversion,
        string? address,
        CancellationToken cancellationToken
    )
    {
        var (pages, refused) = await PrepareAsync(spool, file.Name, conversion, file.Owner, address, cancellationToken);
        return refused is not null
            ? Intake.Of(refused)
            : await StoreAsync(file, spool, pages, conversion is null ? FileBody.ExtensionOf(file.Name) : null);
    }

    /// <summary>All steps at once; after a refusal nothing is kept. Pages that the document does not have are left out, as printers do.</summary>
    public async Task<Intake> AddAsync(
        PrintOwner owner,
        PrinterJob job,
        string source,
        SpoolFile spool,
        string? address,
        CancellationToken cancellationToken
    )
    {
        var (pages, refused) = await PrepareAsync(spool, job.Name, job.Ticket, owner, address, cancellationToken);
        if (refused is not null || PageRanges.Within(job.Ticket.Options.Pages, pages) is not { } ranges)
        {
            return Intake.Of(refused ?? new(PrintProblems.NoSuchPage));
        }

        var reserved = await ReserveAsync(
            new(job.File, job.Name, source, owner, job.Ticket.Options with { Pages = ranges }),
            address,
            cancellationToken
        );
        var stored = reserved.File is null ? reserved : await StoreAsync(reserved.File, spool, pages, extension: null);
        if (reserved.File is not null && stored.File is null)
        {
            await RemoveAsync(reserved.File);
        }

        return stored;
    }

    public async Task RemoveAsync(PrintFileInfo file)
    {
        await grains.GetPrintFileGrain(file.Pin).DeleteAsync();
        await quota.ForgetAsync(file.Id);
    }

    /// <summary>Makes a PDF of the spool where it is none, and counts its pages.</summary>
    private async Task<(int Pages, PrintAnswer? Refused)> PrepareAsync(
        SpoolFile spool,
        string name,
        PrintTicket? conversion,
        PrintOwner? owner,
        string? address,
        CancellationToken cancellationToken
    )
    {
        var person = owner is null ? address : $"member {owner.Id}";
        if (
            conversion is not null
            && await ConvertAsync(spool, name, conversion, person ?? "", cancellationToken) is { } refused
        )
        {
            return (0, refused);
        }

        var check = await checkers.CountPagesAsync(spool.Path, person, cancellationToken);
        return check.Pages is { } pages
            ? (pages, null)
            : (0, new(check.IsTruncated ? PrintProblems.Truncated : PrintProblems.Corrupted));
    }

    private async Task<PrintAnswer?> ConvertAsync(
        SpoolFile spool,
        string name,
        PrintTicket ticket,
        string person,
        CancellationToken cancellationToken
    )
    {
        var format = DocumentFormats.Of(spool.Path, name);
        if (
            new FileInfo(spool.Path).Length
            > options.Value.MaxSize * (DocumentFormats.Rasters.Contains(format!) ? RasterFactor : 1)
        )
        {
            return PrintProblems.SizeExceeded(options.Value);
        }

        ticket = ticket with
        {
            Gray = ticket.Gray && await converter.TakesAsync(DocumentFormats.Gray, cancellationToken),
        };
        if (format is DocumentFormats.Pdf && !ticket.Gray)
        {
            return null;
        }

        if (
            format is null
            || (format is not DocumentFormats.Pdf && !await converter.TakesAsync(format, cancellationToken))
            || (format is DocumentFormats.Text && !await DocumentFormats.ToUtf8Async(spool, cancellationToken))
        )
        {
            return new(
                PrintProblems.FormatUnknown,
                $"This kind of file cannot be printed. These can: {string.Join(", ", (await converter.DescribeAsync()).Formats)}."
            );
        }

        // Ghostscript would make blank pages of a damaged or locked PDF
        if (
            format is DocumentFormats.Pdf
            && await checkers.CountPagesAsync(spool.Path, person, cancellationToken) is { Pages: null }
        )
        {
            return new(PrintProblems.Corrupted);
        }

        var length = await converter.ConvertAsync(spool, format, ticket, person, cancellationToken);
        return length == 0 ? new(PrintProblems.NotConverted)
            : length > options.Value.MaxSize ? PrintProblems.SizeExceeded(options.Value)
            : null;
    }

    private async Task<Intake> StoreAsync(PrintFileInfo file, SpoolFile spool, int pages, string? extension)
    {
        // asked before it is stored, so that what cannot be accepted is not; asked again when it is
        if (
            PageRanges.Judge(pages, file.Options, options.Value.MaxPageCount) is not PrintFileStatus.Done and var status
        )
        {
            return Intake.Of(PrintProblems.Of(status, file.Pin, options.Value));
        }

        var length = new FileInfo(spool.Path).Length;
        await spool.CountUntilAsync(file.ExpiresAt);
        var name =
            $"{time.GetUtcNow().UtcDateTime:yyyy-MM-dd}-{RandomNumberGenerator.GetString(options.Value.PinSymbols, RandomSymbols)}.{extension ?? "pdf"}";
        await store.SaveAsync(name, spool.Path, CancellationToken.None);
        var (grain, command) = (grains.GetPrintFileGrain(file.Pin), new AcceptPrintContent(name, pages, length));
        var outcome = await Retry.UntilAnsweredAsync(
            _ => grain.AcceptAsync(command),
            PrintService.Patience,
            time,
            CancellationToken.None
        );
        if (outcome.Status is PrintFileStatus.Done)
        {
            spool.MarkStored();
            return new(outcome.File);
        }

        await store.DeleteAsync(name, CancellationToken.None);
        return Intake.Of(PrintProblems.Of(outcome.Status, file.Pin, options.Value));
    }
}

/// <summary>
/// Limits the files that a member and an address may keep at once; <see cref="SpoolFile"/> counts the bytes. A PIN
/// without content counts only briefly, so that failed uploads, or a stranger's, do not lock a member out.
/// </summary>
internal sealed class UploadQuota(KeptFiles kept, IOptions<PrintingOptions> options, TimeProvider time)
{
    private static readonly TimeSpan s_while = TimeSpan.FromMinutes(15);

    /// <summary>The address that files count for; null for a program that sends for everybody.</summary>
    public static string? AddressOf(HttpContext http) =>
        Caller.HasScope(http.User, Scopes.PrintFileSend) ? null : GuessLimiter.Network(http.Connection.RemoteIpAddress);

    /// <summary>Notes a file to come; false when there are too many.</summary>
    public async Task<bool> BeginAsync(string? address, Guid file, PrintOwner? owner)
    {
        var sum = await KeepAsync(address, file, file, owner, bytes: 0, time.GetUtcNow() + s_while);
        if (
            sum is not null
            && (sum.MemberFiles > options.Value.MemberFiles || sum.AddressFiles > options.Value.AddressFiles)
        )
        {
            await ForgetAsync(file);
            return false;
        }

        return true;
    }

    /// <summary>The file is there no more.</summary>
    public ValueTask ForgetAsync(Guid file) => kept.ForgetAsync(file, CancellationToken.None);

    /// <summary>What member and address have with it; null where neither counts, as when a program sends for everybody.</summary>
    private async ValueTask<KeptSum?> KeepAsync(
        string? address,
        Guid id,
        Guid file,
        PrintOwner? owner,
        long bytes,
        DateTimeOffset until
    ) =>
        owner is null && address is null
            ? null
            : await kept.KeepAsync(new KeptFile(id, file, owner?.Id, address, bytes, until), CancellationToken.None);
}
