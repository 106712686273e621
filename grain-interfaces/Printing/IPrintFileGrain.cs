namespace Actors.Printing;

/// <summary>A file to print, keyed by its PIN. When the file expires, the PIN can be reused.</summary>
[Alias("actors.printing.file")]
public interface IPrintFileGrain : IGrainWithStringKey
{
    /// <summary>Reserves the PIN for a file, idempotently by file ID. Returns null if another file has it.</summary>
    [Alias("reserve"), Idempotent]
    Task<PrintFileInfo?> ReserveAsync(ReservePrintFile command);

    /// <summary>Returns the file, or null if the PIN is not in use.</summary>
    [Alias("get"), Idempotent, ReadOnly]
    Task<PrintFileInfo?> GetAsync();

    /// <summary>Attaches content that is already in the file store. A second, different upload is rejected.</summary>
    [Alias("accept"), Idempotent]
    Task<PrintFileOutcome> AcceptAsync(AcceptPrintContent command);

    /// <summary>Changes the print options. If the new options are invalid, nothing changes.</summary>
    [Alias("change"), Idempotent]
    Task<PrintFileOutcome> ChangeAsync(PrintOptionsChange change);

    /// <summary>Returns the file to a terminal at which the PIN was entered, and counts it as printed.</summary>
    /// <remarks>Repeated calls from the same terminal within one minute count as one print.</remarks>
    [Alias("take"), Idempotent]
    Task<TakeOutcome> TakeAsync(string terminal);

    /// <summary>Records the job that will print the file. Call this before queuing the job.</summary>
    /// <returns>False if the PIN has no uploaded file or a different one.</returns>
    [Alias("bind-job"), Idempotent]
    Task<bool> BindJobAsync(Guid file, PrintJobLocation job);

    /// <summary>Adds the file and the progress of its latest print to the help desk's list.</summary>
    /// <returns>False if the PIN has no uploaded file.</returns>
    [Alias("add-to-list"), Idempotent]
    Task<bool> AddToListAsync();

    /// <summary>Deletes the file and its content, cancels its job if still queued, and frees the PIN.</summary>
    /// <returns>False if the PIN was not in use.</returns>
    [Alias("delete"), AtMostOnce]
    Task<bool> DeleteAsync();

    /// <summary>Deletes the file if it has expired. Returns whether a file was deleted.</summary>
    [Alias("expire"), Idempotent]
    Task<bool> ExpireAsync();
}

/// <summary>A request to reserve a PIN for a file before its content is uploaded.</summary>
/// <param name="Id">The file's ID. The caller generates it, so that the request can be retried.</param>
/// <param name="Source">The name of the client application, or an empty string.</param>
/// <param name="Member">The owner, or null if the file has none.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.reserve")]
public sealed record ReservePrintFile(Guid Id, string Name, string Source, PrintOwner? Member, PrintOptions Options);

/// <summary>A member who can own files. The surname and the numbers are in uppercase.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.owner")]
public sealed record PrintOwner(long Id, string Surname, string? UnionNumber, string? StudentNumber);

/// <summary>A request to attach validated and stored content to a file.</summary>
/// <param name="StoredName">The content's name in the file store.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.accept")]
public sealed record AcceptPrintContent(string StoredName, int Pages, long Bytes);

/// <summary>A snapshot of a file to print.</summary>
/// <param name="StoredName">The content's name in the file store, or null before the upload.</param>
/// <param name="Pages">The number of pages, or 0 before the upload.</param>
/// <param name="Sheets">The number of sheets needed with the current options, or 0 before the upload.</param>
/// <param name="ExpiresAt">When the file expires and its PIN becomes free.</param>
/// <param name="Job">The latest job that prints the file, or null.</param>
/// <param name="TakenBy">The terminal that last fetched the file by PIN rather than through a job, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.file-info")]
public sealed record PrintFileInfo(
    Guid Id,
    string Pin,
    string Name,
    PrintOwner? Owner,
    PrintOptions Options,
    string? StoredName,
    int Pages,
    int Sheets,
    DateTimeOffset ExpiresAt,
    PrintJobLocation? Job,
    string? TakenBy,
    DateTimeOffset? TakenAt
)
{
    public bool IsUploaded => StoredName is not null;
}

/// <summary>The result of entering a PIN at a terminal.</summary>
/// <param name="IsInQuota">False if the print would exceed the owner's monthly quota and must not proceed.</param>
/// <param name="File">The file, or null if the PIN is not in use.</param>
/// <param name="Limit">The owner's monthly limit in sheets. Set only if the quota is exceeded.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.take-outcome")]
public sealed record TakeOutcome(bool IsInQuota, PrintFileInfo? File, int? Limit = null);

/// <summary>Identifies a job and the terminal that holds it.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.job-place")]
public sealed record PrintJobLocation(Guid Job, string Terminal);

/// <summary>The result of changing a file.</summary>
/// <param name="File">The file after the operation, or null if the PIN is not in use.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.file-outcome")]
public sealed record PrintFileOutcome(PrintFileStatus Status, PrintFileInfo? File);

/// <summary>The status of a change to a file.</summary>
[GenerateSerializer, Alias("actors.printing.file-status")]
public enum PrintFileStatus
{
    /// <summary>The change succeeded.</summary>
    Done = 0,

    /// <summary>The PIN is not in use.</summary>
    Unknown = 1,

    /// <summary>The file already has different content.</summary>
    AlreadyUploaded = 2,

    /// <summary>The options select a page beyond the end of the file.</summary>
    NoSuchPage = 3,

    /// <summary>The print would need more than <c>Print:MAX_PAGE_COUNT</c> sheets.</summary>
    TooManySheets = 4,
}

/// <summary>The options for printing a file.</summary>
/// <param name="Pages">
/// Comma-separated, one-based page numbers and ranges, such as <c>1-5,3</c>. Any order and repeats are allowed. An
/// empty string selects all pages.
/// </param>
/// <param name="Copies">The number of copies, at least 1.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.options")]
public sealed record PrintOptions(string Pages, int Copies, bool TwoSided)
{
    /// <summary>Gets the default options: all pages, one copy, single-sided.</summary>
    public static PrintOptions Default { get; } = new("", 1, TwoSided: false);

    /// <summary>
    /// Replaces "all pages" with an explicit range before the options are sent to a terminal. PDF readers can disagree
    /// on the page count, and a terminal must not print more pages than were counted.
    /// </summary>
    public PrintOptions WithExplicitPages(int count)
    {
        if (Pages.Length > 0)
        {
            return this;
        }

        var lastPage = count.ToString(CultureInfo.InvariantCulture);
        return this with { Pages = count == 1 ? lastPage : $"1-{lastPage}" };
    }

    public PrintOptions With(PrintOptionsChange change) =>
        new(change.Pages ?? Pages, change.Copies ?? Copies, change.TwoSided ?? TwoSided);
}

/// <summary>A partial update of print options. A null property leaves that option unchanged.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.options-change")]
public sealed record PrintOptionsChange(string? Pages, int? Copies, bool? TwoSided);

/// <summary>
/// Enforces a member's monthly sheet quota, keyed by member ID. Months follow <c>Public:TimeZone</c>. The sheets of a
/// queued print stay reserved until the print is counted or cancelled.
/// </summary>
[Alias("actors.printing.quota")]
public interface IPrintQuotaGrain : IGrainWithStringKey
{
    /// <summary>Reserves sheets for all the prints or for none. Idempotent by print ID.</summary>
    [Alias("reserve"), Idempotent]
    Task<QuotaOutcome> ReserveAsync(ImmutableArray<SheetReservation> prints);

    /// <summary>Releases the reservations of prints that were counted or will not be printed.</summary>
    [Alias("release"), Idempotent]
    Task ReleaseAsync(ImmutableArray<Guid> prints);

    /// <summary>Returns the number of sheets that are currently reserved.</summary>
    [Alias("get-held"), Idempotent]
    Task<long> GetHeldAsync();

    /// <summary>Sets the member's monthly limit. Null restores the default, <c>Print:MonthlySheets</c>.</summary>
    [Alias("set-limit"), Idempotent]
    Task SetLimitAsync(int? sheets);

    /// <summary>Adds sheets to this month's quota, or deducts them if negative. Idempotent by ID.</summary>
    /// <returns>False if a deduction exceeds the remaining sheets.</returns>
    [Alias("grant"), Idempotent]
    Task<bool> GrantAsync(Guid id, int sheets);
}

/// <summary>The number of sheets to reserve for one print.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.reservation")]
public sealed record SheetReservation(Guid Print, int Sheets);

/// <summary>The result of reserving sheets.</summary>
/// <param name="IsReserved">Whether the prints fit within the quota and were reserved.</param>
/// <param name="Left">The sheets remaining after the call, or <see cref="long.MaxValue"/> without a limit.</param>
/// <param name="Limit">The member's monthly limit in sheets, or null if there is none.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.quota-outcome")]
public sealed record QuotaOutcome(bool IsReserved, long Left, int? Limit = null);
