namespace Actors.Api.Printing;

/// <summary>The result of a <see cref="FileIntake"/> step: either the file or the reason for rejecting it.</summary>
internal sealed record Intake(PrintFileInfo? File, PrintAnswer? Refused = null)
{
    public static Intake Of(PrintAnswer refused) => new(File: null, refused);

    public static Intake Of(Problem problem) => Of(new PrintAnswer(problem));
}

/// <summary>Converts, validates and stores a document under a PIN. Used for uploads, IPP jobs and email.</summary>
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
    /// <summary>
    /// Raster input may exceed the maximum file size by this factor, because its PDF is much smaller.
    /// </summary>
    public const int RasterFactor = 4;
    private const int MaxDraws = 64;

    /// <summary>The length of the random part of a stored name, which makes the name impossible to guess.</summary>
    private const int RandomSymbols = 128;

    /// <inheritdoc cref="UploadSpool.Create"/>
    public SpoolFile NewSpool(Guid file, PrintOwner? owner, string? address, UploadOrigin origin) =>
        spools.Create(file, owner, address, origin);

    /// <summary>Reserves a random, unused PIN for a new file.</summary>
    /// <param name="address">The network address to charge. See <see cref="UploadQuota.AddressOf"/>.</param>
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
            var pin = RandomNumberGenerator.GetString(options.Value.PinSymbols, options.Value.PinLength);
            var file = grains.GetPrintFileGrain(pin);
            var reserved = await Retry.UntilAnsweredAsync(
                _ => file.ReserveAsync(command),
                PrintService.Patience,
                time,
                cancellationToken
            );
            if (reserved is not null)
            {
                return new(reserved);
            }
        }

        return Intake.Of(PrintProblems.NoPinFree);
    }

    /// <summary>Validates and stores the uploaded content of a reserved file.</summary>
    /// <param name="conversion">How to convert the content, or null to accept only PDF, as print-api does.</param>
    public async Task<Intake> AcceptAsync(
        PrintFileInfo file,
        SpoolFile spool,
        PrintTicket? conversion,
        string? address,
        CancellationToken cancellationToken
    )
    {
        var (pages, refused) = await PrepareAsync(spool, file.Name, conversion, file.Owner, address, cancellationToken);
        if (refused is not null)
        {
            return Intake.Of(refused);
        }

        var extension = conversion is null ? FileBody.ExtensionOf(file.Name) : null;
        return await StoreAsync(file, spool, pages, extension);
    }

    /// <summary>Converts a document, reserves a PIN and stores the PDF. A rejected document is not kept.</summary>
    /// <remarks>Requested pages beyond the end of the document are ignored, as on a real printer.</remarks>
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
        if (reserved.File is null)
        {
            return reserved;
        }

        var stored = await StoreAsync(reserved.File, spool, pages, extension: null);
        if (stored.File is null)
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

    /// <summary>Converts the spool file to PDF if necessary, and counts its pages.</summary>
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
        var sizeFactor = DocumentFormats.Rasters.Contains(format!) ? RasterFactor : 1;
        if (new FileInfo(spool.Path).Length > options.Value.MaxSize * sizeFactor)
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
            var printable = await converter.DescribeAsync();
            var supported = string.Join(", ", printable.Formats);
            return new(
                PrintProblems.FormatUnknown,
                $"This kind of file cannot be printed. Supported formats: {supported}."
            );
        }

        // Check the PDF first, because Ghostscript turns a damaged or password-protected one into blank pages.
        if (
            format is DocumentFormats.Pdf
            && await checkers.CountPagesAsync(spool.Path, person, cancellationToken) is { Pages: null }
        )
        {
            return new(PrintProblems.Corrupted);
        }

        var length = await converter.ConvertAsync(spool, format, ticket, person, cancellationToken);
        if (length == 0)
        {
            return new(PrintProblems.NotConverted);
        }

        return length > options.Value.MaxSize ? PrintProblems.SizeExceeded(options.Value) : null;
    }

    private async Task<Intake> StoreAsync(PrintFileInfo file, SpoolFile spool, int pages, string? extension)
    {
        // Validate early to avoid storing content that would be rejected. The grain validates again.
        var status = PageRanges.Judge(pages, file.Options, options.Value.MaxPageCount);
        if (status is not PrintFileStatus.Done)
        {
            return Intake.Of(PrintProblems.Of(status, file.Pin, options.Value));
        }

        var length = new FileInfo(spool.Path).Length;
        await spool.CountUntilAsync(file.ExpiresAt);
        var randomPart = RandomNumberGenerator.GetString(options.Value.PinSymbols, RandomSymbols);
        var name = $"{time.GetUtcNow().UtcDateTime:yyyy-MM-dd}-{randomPart}.{extension ?? "pdf"}";
        await store.SaveAsync(name, spool.Path, CancellationToken.None);
        var grain = grains.GetPrintFileGrain(file.Pin);
        var command = new AcceptPrintContent(name, pages, length);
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
/// Limits the number of stored files per member and per network address. <see cref="SpoolFile"/> limits the bytes.
/// A PIN without content counts only briefly, so that failed uploads or an impersonator cannot lock a member out.
/// </summary>
internal sealed class UploadQuota(KeptFiles kept, IOptions<PrintingOptions> options, TimeProvider time)
{
    private static readonly TimeSpan s_while = TimeSpan.FromMinutes(15);

    /// <summary>Returns the network address to charge, or null for a client that uploads on behalf of users.</summary>
    public static string? AddressOf(HttpContext http) =>
        Caller.HasScope(http.User, Scopes.PrintFileSend) ? null : GuessLimiter.Network(http.Connection.RemoteIpAddress);

    /// <summary>Counts a new file against the quotas. Returns false if a quota would be exceeded.</summary>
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

    /// <summary>Stops counting a file against the quotas.</summary>
    public ValueTask ForgetAsync(Guid file) => kept.ForgetAsync(file, CancellationToken.None);

    /// <summary>
    /// Records a file and returns the new totals, or null if there is no member or address to charge.
    /// </summary>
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
