namespace Actors.Api.Printing;

/// <summary>Converts, validates and stores a document under a PIN. Used for uploads, IPP jobs and email.</summary>
internal sealed class FileIntake(
    IGrainFactory grains,
    IFileStore store,
    FileCountQuota quota,
    UploadSpool spools,
    PdfCheckerPool checkers,
    DocumentConverter converter,
    TimeProvider time,
    IOptions<PrintingOptions> options
)
{
    /// <summary>
    /// A bitmap document from a print dialog may be this many times larger than <c>Print:MAX_SIZE</c>. It shrinks when
    /// it is converted to PDF.
    /// </summary>
    public const int RasterMaxSizeMultiplier = 4;
    private const int MaxPinGenerationAttempts = 64;

    /// <summary>
    /// The number of random characters in the name of a stored PDF. They make its download URL unguessable.
    /// </summary>
    private const int RandomNameLength = 128;

    /// <inheritdoc cref="UploadSpool.Create"/>
    public SpoolFile CreateSpoolFile(Guid file, PrintOwner? owner, string? address, UploadAttempt attempt) =>
        spools.Create(file, owner, address, attempt);

    /// <summary>Reserves a random, unused PIN for a new file.</summary>
    /// <param name="address">The uploader's IP address, from <see cref="FileCountQuota.GetQuotaIpAddress"/>.</param>
    public async Task<IntakeResult> ReservePinAsync(
        ReservePrintFile command,
        string? address,
        CancellationToken cancellationToken
    )
    {
        if (!await quota.TryReserveAsync(address, command.Id, command.Member))
        {
            return IntakeResult.Rejected(PrintProblems.StorageQuotaExceeded);
        }

        for (var attempt = 0; attempt < MaxPinGenerationAttempts; attempt++)
        {
            var pin = RandomNumberGenerator.GetString(options.Value.PinSymbols, options.Value.PinLength);
            var file = grains.GetPrintFileGrain(pin);
            var reserved = await Retry.ExecuteAsync(
                _ => file.ReserveAsync(command),
                PrintService.RetryTimeout,
                time,
                cancellationToken
            );
            if (reserved is not null)
            {
                return new(reserved);
            }
        }

        return IntakeResult.Rejected(PrintProblems.NoPinAvailable);
    }

    /// <summary>Validates and stores the uploaded content of a file that already has a PIN.</summary>
    /// <param name="conversion">How to convert the content, or null to accept only PDF, as print-api does.</param>
    public async Task<IntakeResult> StoreUploadAsync(
        PrintFileInfo file,
        SpoolFile spool,
        DocumentSettings? conversion,
        string? address,
        CancellationToken cancellationToken
    )
    {
        var (pages, rejection) = await ConvertAndCountPagesAsync(
            spool,
            file.Name,
            conversion,
            file.Owner,
            address,
            cancellationToken
        );
        if (rejection is not null)
        {
            return IntakeResult.Rejected(rejection);
        }

        var extension = conversion is null ? RegisterFileRequest.GetExtension(file.Name) : null;
        return await StoreAsync(file, spool, pages, extension);
    }

    /// <summary>Converts a document, reserves a PIN and stores the PDF. A rejected document is not kept.</summary>
    /// <remarks>Requested pages beyond the end of the document are ignored, as on a real printer.</remarks>
    public async Task<IntakeResult> CreateFileFromJobAsync(
        PrintOwner owner,
        PrinterJob job,
        string source,
        SpoolFile spool,
        string? address,
        CancellationToken cancellationToken
    )
    {
        var (pages, rejection) = await ConvertAndCountPagesAsync(
            spool,
            job.Name,
            job.Settings,
            owner,
            address,
            cancellationToken
        );
        if (rejection is not null || PageRanges.ClipToDocument(job.Settings.Options.Pages, pages) is not { } ranges)
        {
            return IntakeResult.Rejected(rejection ?? new(PrintProblems.NoSuchPage));
        }

        var reserved = await ReservePinAsync(
            new(job.File, job.Name, source, owner, job.Settings.Options with { Pages = ranges }),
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
            await DeleteFileAsync(reserved.File);
        }

        return stored;
    }

    public async Task DeleteFileAsync(PrintFileInfo file)
    {
        await grains.GetPrintFileGrain(file.Pin).DeleteAsync();
        await quota.ReleaseAsync(file.Id);
    }

    private static QueueCaller GetSender(PrintOwner? owner, string? address)
    {
        if (owner is not null)
        {
            return new QueueCaller("member", $"{owner.Id}");
        }

        return address is null ? PdfCheckerPool.TrustedClients : new QueueCaller("guest", address);
    }

    /// <summary>Converts the spool file to PDF if necessary, and counts its pages.</summary>
    private async Task<(int Pages, PrintResult? Refused)> ConvertAndCountPagesAsync(
        SpoolFile spool,
        string name,
        DocumentSettings? conversion,
        PrintOwner? owner,
        string? address,
        CancellationToken cancellationToken
    )
    {
        var sender = GetSender(owner, address);
        if (
            conversion is not null
            && await ConvertAsync(spool, name, conversion, sender, cancellationToken) is { } rejection
        )
        {
            return (0, rejection);
        }

        var check = await checkers.CountPagesAsync(spool.Path, sender, cancellationToken);
        return check.Pages is { } pages ? (pages, null) : (0, new(check.ToProblem()));
    }

    private async Task<PrintResult?> ConvertAsync(
        SpoolFile spool,
        string name,
        DocumentSettings settings,
        QueueCaller sender,
        CancellationToken cancellationToken
    )
    {
        var sizeFactor = DocumentFormats.IsRaster(spool.Path) ? RasterMaxSizeMultiplier : 1;
        if (new FileInfo(spool.Path).Length > options.Value.MaxSize * sizeFactor)
        {
            return PrintProblems.CreateFileTooLargeResult(options.Value);
        }

        var detected = DocumentFormats.Detect(spool.Path, name);
        return detected.Name is { } format && DocumentFormats.BuiltInPhotoFormats.Contains(format)
            ? await ConvertPhotoAsync(spool, new(settings.Fill, settings.Gray), sender, cancellationToken)
            : await ConvertDocumentAsync(spool, detected, settings, sender, cancellationToken);
    }

    private async Task<PrintResult?> ConvertPhotoAsync(
        SpoolFile spool,
        PhotoLayout layout,
        QueueCaller sender,
        CancellationToken cancellationToken
    )
    {
        var result = await checkers.ConvertPhotoAsync(spool.Path, layout, sender, cancellationToken);
        if (result.Pages is null)
        {
            return new(result.Refusal ?? PrintProblems.ConversionFailed);
        }

        if (new FileInfo(spool.Path).Length > options.Value.MaxSize)
        {
            return PrintProblems.CreateFileTooLargeResult(options.Value);
        }

        await spool.ReserveCurrentSizeAsync(cancellationToken);
        return null;
    }

    private async Task<PrintResult?> ConvertDocumentAsync(
        SpoolFile spool,
        DetectedFormat detected,
        DocumentSettings settings,
        QueueCaller sender,
        CancellationToken cancellationToken
    )
    {
        var format = detected.Name;
        if (
            detected.NeedsPassword
            || (detected.IsEncrypted && !await converter.SupportsAsync(format!, cancellationToken))
        )
        {
            return new(PrintProblems.PasswordProtected);
        }

        settings = settings with
        {
            Gray =
                settings.Gray && await converter.SupportsAsync(DocumentFormats.GrayscaleCapability, cancellationToken),
        };
        if (format is DocumentFormats.Pdf && !settings.Gray)
        {
            return null;
        }

        if (
            format is null
            || (format is not DocumentFormats.Pdf && !await converter.SupportsAsync(format, cancellationToken))
            || (
                format is DocumentFormats.Text or DocumentFormats.Csv
                && !await spool.TryConvertToUtf8Async(cancellationToken)
            )
        )
        {
            if (format is not null && DocumentFormats.PhotoFormats.Contains(format))
            {
                return new(PrintProblems.PhotoFormat);
            }

            var printable = await converter.GetPrintableFormatsAsync();
            var supported = string.Join(", ", printable.Formats);
            return new(
                PrintProblems.FormatUnknown,
                Translatable("This kind of file cannot be printed. Supported formats: {formats}.", supported)
            );
        }

        // Validate a PDF before converting it to grayscale. Ghostscript would turn a damaged or password-protected PDF
        // into blank pages.
        if (
            format is DocumentFormats.Pdf
            && await checkers.CountPagesAsync(spool.Path, sender, cancellationToken) is { Pages: null } check
        )
        {
            return new(check.ToProblem());
        }

        var length = await converter.ConvertAsync(spool, format, settings, sender, cancellationToken);
        if (length == 0)
        {
            return new(detected.IsEncrypted ? PrintProblems.PasswordProtected : PrintProblems.ConversionFailed);
        }

        return length > options.Value.MaxSize ? PrintProblems.CreateFileTooLargeResult(options.Value) : null;
    }

    private async Task<IntakeResult> StoreAsync(PrintFileInfo file, SpoolFile spool, int pages, string? extension)
    {
        // Check the print options now, to avoid storing a PDF that the file grain would then reject.
        var status = PageRanges.Validate(pages, file.Options, options.Value.MaxPageCount);
        if (status is not PrintFileStatus.Done)
        {
            return IntakeResult.Rejected(PrintProblems.Create(status, file.Pin, options.Value));
        }

        var length = new FileInfo(spool.Path).Length;
        await spool.RecordFinalSizeAsync(file.ExpiresAt);
        var randomPart = RandomNumberGenerator.GetString(options.Value.PinSymbols, RandomNameLength);
        var name = $"{time.GetUtcNow().UtcDateTime:yyyy-MM-dd}-{randomPart}.{extension ?? "pdf"}";
        await store.SaveAsync(name, spool.Path, CancellationToken.None);
        var grain = grains.GetPrintFileGrain(file.Pin);
        var command = new AttachPrintContent(name, pages, length);
        var outcome = await Retry.ExecuteAsync(
            _ => grain.AttachContentAsync(command),
            PrintService.RetryTimeout,
            time,
            CancellationToken.None
        );
        if (outcome.Status is PrintFileStatus.Done)
        {
            spool.MarkStored();
            return new(outcome.File);
        }

        await store.DeleteAsync(name, CancellationToken.None);
        return IntakeResult.Rejected(PrintProblems.Create(outcome.Status, file.Pin, options.Value));
    }
}
