using System.Threading.RateLimiting;
using Actors.Api.Notifications;

namespace Actors.Api.Printing;

/// <summary>Creates personal printers and receives their documents.</summary>
/// <remarks>
/// A printer has two credentials. The <em>secret</em> stays in the member's browser and gives access to the PINs. The
/// <em>key</em>, a hash of the secret, is part of the IPP address and gives no access to PINs. Knowing a member's
/// surname and number is enough to create a new printer, but not to access an existing one.
/// </remarks>
internal sealed class PrinterService(
    PrinterStore store,
    MemberDirectory members,
    FileIntake intake,
    FileLifetime fileLifetime,
    UserTokens tokens,
    IGrainFactory grains,
    TimeProvider time,
    OrganisationProvider organisation,
    PublicOptions publicOptions,
    IOptions<PrintingOptions> options,
    IOptions<PushOptions> push
) : IDisposable
{
    public const string IppPath = "/ipp/print";

    /// <summary>The length of the key in a printer's IPP address. 20 characters of 5 bits each give 100 bits.</summary>
    public const int IppKeyLength = 20;
    private const int SecretLength = IppKeyLength + 6;
    private const int MessageIdLength = 32;
    private const int NotificationTtlSeconds = 86_400;
    private const string Alphabet = "abcdefghijkmnpqrstuvwxyz23456789";

    /// <summary>
    /// Limits each printer to two concurrent uploads. The limit is not per member, because anyone who knows a member's
    /// surname and number could then create a printer and block the member's uploads.
    /// </summary>
    private readonly KeyedLimiter<string> _uploadLimiter = new(() => new ConcurrencyLimiter(new() { PermitLimit = 2 }));

    public static string DeriveIppKey(string secret) => Derive("key", secret);

    /// <summary>
    /// Returns the printer's IPP address. It always includes the port, because IPP clients would otherwise use 631.
    /// </summary>
    public static string GetIppAddress(string site, string key)
    {
        var server = new Uri(site);
        return $"{(server.Scheme is "https" ? "ipps" : "ipp")}://{server.Host}:{server.Port}{IppPath}/{key}";
    }

    /// <summary>Creates a printer and returns its secret.</summary>
    /// <exception cref="ProblemException">The member has too many printers.</exception>
    public async Task<string> CreateAsync(PrintOwner owner, Language language, CancellationToken cancellationToken)
    {
        var secret = RandomNumberGenerator.GetString(Alphabet, SecretLength);
        var printer = new PersonalPrinter(
            TextHash.ToHex(DeriveIppKey(secret)),
            owner.Id,
            owner.Surname,
            language.Code,
            Mail: null
        );
        return await store.AddAsync(printer, cancellationToken)
            ? secret
            : throw new ProblemException(PrintProblems.TooManyPrinters);
    }

    /// <summary>Returns the printer that has this secret.</summary>
    /// <exception cref="ProblemException">The printer does not exist, or its owner may no longer print.</exception>
    public async Task<OwnedPrinter> GetBySecretAsync(string secret, CancellationToken cancellationToken) =>
        await FindByIppKeyAsync(DeriveIppKey(secret), cancellationToken)
        ?? throw new ProblemException(PrintProblems.UnknownPrinter);

    public async Task<OwnedPrinter?> FindByIppKeyAsync(string key, CancellationToken cancellationToken) =>
        await WithOwnerIfAllowedToPrintAsync(
            await store.FindAsync(TextHash.ToHex(key), cancellationToken),
            cancellationToken
        );

    /// <summary>Returns the printer that has this confirmed email address, or null.</summary>
    /// <param name="mail">The sender's email address, normalized and authenticated.</param>
    public async Task<OwnedPrinter?> FindByEmailAddressAsync(string mail, CancellationToken cancellationToken) =>
        await WithOwnerIfAllowedToPrintAsync(
            await store.FindByEmailAddressAsync(mail, cancellationToken),
            cancellationToken
        );

    /// <summary>Creates a user token that gives access to this printer's notifications.</summary>
    public async Task<UserTokenResponse> CreateUserTokenAsync(OwnedPrinter printer, CancellationToken cancellationToken)
    {
        var expires = time.GetUtcNow() + push.Value.UserTokenLifetime;
        return new(
            await tokens.CreateUserTokenAsync(printer.Printer.NotificationUserId, expires, cancellationToken),
            expires
        );
    }

    /// <summary>Stores a job's document as a print file, finishes the job and notifies the member.</summary>
    /// <remarks>If this method throws, the job's state is unchanged.</remarks>
    /// <param name="address">The sender's IP address, for the storage quota. Null for email.</param>
    public async Task<PrinterJob> ReceiveDocumentAsync(
        OwnedPrinter printer,
        PrinterJob job,
        string source,
        Stream document,
        string? address,
        UploadAttempt attempt,
        CancellationToken cancellationToken
    )
    {
        using var slot = AcquireUploadSlot(printer);
        return await SpoolAndStoreAsync(printer, job, source, document, address, attempt, cancellationToken);
    }

    /// <summary>Counts an upload against the printer's limit until the result is disposed of.</summary>
    /// <exception cref="TimeoutException">The printer is busy.</exception>
    public IDisposable AcquireUploadSlot(OwnedPrinter printer)
    {
        var lease = _uploadLimiter.AttemptAcquire(printer.Id);
        return lease.IsAcquired
            ? lease
            : throw new TimeoutException("This printer is already receiving two documents.");
    }

    /// <summary>Works like <see cref="ReceiveDocumentAsync"/>, for a caller that already has an upload slot.</summary>
    public async Task<PrinterJob> SpoolAndStoreAsync(
        OwnedPrinter printer,
        PrinterJob job,
        string source,
        Stream document,
        string? address,
        UploadAttempt attempt,
        CancellationToken cancellationToken
    )
    {
        await using var spool = intake.CreateSpoolFile(job.File, printer.Owner, address, attempt);
        return await SpoolAsync(document, spool, cancellationToken) is { } problem
            ? await RejectAsync(printer, job, problem, cancellationToken)
            : await StoreAsync(printer, job, source, spool, address, cancellationToken);
    }

    /// <summary>Copies a document to its temporary file. Returns null on success.</summary>
    public async Task<Problem?> SpoolAsync(Stream document, SpoolFile spool, CancellationToken cancellationToken)
    {
        try
        {
            var maxBytes = FileIntake.RasterMaxSizeMultiplier * options.Value.MaxSize;
            var length = await UploadReader.CopyAsync(document, spool.Open, maxBytes, cancellationToken);
            return length is null ? PrintProblems.FileTooLarge : null;
        }
        catch (InvalidDataException)
        {
            return PrintProblems.FileCorrupted;
        }
        catch (ProblemException exception)
        {
            return exception.Problem;
        }
    }

    /// <summary>Turns a spooled document into a print file, finishes the job and notifies the member.</summary>
    public async Task<PrinterJob> StoreAsync(
        OwnedPrinter printer,
        PrinterJob job,
        string source,
        SpoolFile spool,
        string? address,
        CancellationToken cancellationToken
    )
    {
        if (printer.HasEnded)
        {
            return await RejectAsync(printer, job, PrintProblems.MembershipEnded, cancellationToken);
        }

        var notificationValidTo = time.GetUtcNow() + await fileLifetime.GetAsync(cancellationToken);
        IntakeResult result;
        try
        {
            result = await intake.CreateFileFromJobAsync(printer.Owner, job, source, spool, address, cancellationToken);
        }
        catch (InvalidDataException)
        {
            result = IntakeResult.Rejected(PrintProblems.FileCorrupted);
        }
        catch (ProblemException exception)
        {
            result = IntakeResult.Rejected(exception.Problem);
        }

        return await FinishAsync(printer, job, result, notificationValidTo);
    }

    /// <summary>Aborts a job and notifies the member of the reason.</summary>
    public async Task<PrinterJob> RejectAsync(
        OwnedPrinter printer,
        PrinterJob job,
        Problem problem,
        CancellationToken cancellationToken
    )
    {
        var notificationValidTo = time.GetUtcNow() + await fileLifetime.GetAsync(cancellationToken);
        return await FinishAsync(printer, job, IntakeResult.Rejected(problem), notificationValidTo);
    }

    /// <summary>Returns the member's allowance if a terminal would refuse the job's file now, or else null.</summary>
    public async Task<SheetAllowance?> FindShortfallAsync(PrinterJob job)
    {
        try
        {
            if (job.Pin is null || await grains.GetPrintFileGrain(job.Pin).GetAsync() is not { } file)
            {
                return null;
            }

            var allowance = file.QuotaAccount is { } account
                ? await grains.GetPrintQuotaGrain(account).GetAllowanceAsync(file.Id)
                : null;
            return allowance?.CountExcess(file.Sheets) > 0 ? allowance : null;
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            // The file is stored. An error would make the client send the document again.
            return null;
        }
    }

    public void Dispose() => _uploadLimiter.Dispose();

    private static string Derive(string purpose, string secret) =>
        string.Concat(
            SHA256
                .HashData(Encoding.UTF8.GetBytes($"{purpose} {secret}"))
                .Take(IppKeyLength)
                .Select(value => Alphabet[value % Alphabet.Length])
        );

    private async Task<OwnedPrinter?> WithOwnerIfAllowedToPrintAsync(
        PersonalPrinter? printer,
        CancellationToken cancellationToken
    ) =>
        printer is not null
        && await members.FindAsync(printer.Member, cancellationToken) is { } owner
        && NameKey.AreSame(owner.Surname, printer.Surname)
        && (owner.UnionNumber is not null || options.Value.AllowStudentNumber)
            ? new(printer, owner.Owner) { HasEnded = owner.HasEnded(time.GetUtcNow(), publicOptions.Zone) }
            : null;

    private async Task<PrinterJob> FinishAsync(
        OwnedPrinter printer,
        PrinterJob job,
        IntakeResult result,
        DateTimeOffset notificationValidTo
    )
    {
        var state = result.File is null ? PrinterJobState.Aborted : PrinterJobState.Completed;
        var problem = result.Rejection?.Problem!.Code;
        if (!await store.TryAdvanceJobAsync(job, state, problem))
        {
            if (result.File is not null)
            {
                await intake.DeleteFileAsync(result.File);
            }

            return job with
            {
                State = PrinterJobState.Canceled,
            };
        }

        job = job with { State = state, Problem = problem, Pin = result.File?.Pin, EndedAt = time.GetUtcNow() };
        await NotifyAsync(printer.Printer, job, notificationValidTo);
        return job;
    }

    private async Task NotifyAsync(PersonalPrinter printer, PrinterJob job, DateTimeOffset validTo)
    {
        var language = organisation.Current.ChooseLanguage(printer.Language);
        var shortfall = await FindShortfallAsync(job);
        var content = new NotificationContent(
            options.Value.PrinterName,
            PrinterTexts.GetNotificationTitle(job, shortfall, language),
            PrinterTexts.DescribeOutcome(job, shortfall, language, options.Value),
            "/print",
            Icon: null,
            Image: null,
            language.Code,
            [],
            Ttl: NotificationTtlSeconds,
            Urgency.Normal,
            Topic: null,
            ValidFrom: null,
            validTo
        );
        var id = NotificationIds.PrinterPrefix + RandomNumberGenerator.GetString(Alphabet, MessageIdLength);
        var message = grains.GetMessageGrain(id);
        Task sending = message.SendAsync(
            new([.. job.File.ToByteArray()], content, printer.NotificationUserId, [], Group: null)
        );
        // Ignore a failure to notify: the file is stored, and the print page shows its PIN. Returning an error would
        // make the client send the document again.
        await sending.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
