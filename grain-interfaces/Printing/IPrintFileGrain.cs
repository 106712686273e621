namespace Actors.Printing;

/// <summary>A file to print, found by its pin until its time is over; then the pin is free again.</summary>
[Alias("actors.printing.file")]
public interface IPrintFileGrain : IGrainWithStringKey
{
    /// <summary>Takes the pin for a file; null when another file has it. The same file may ask again.</summary>
    [Alias("reserve")]
    Task<PrintFileInfo?> ReserveAsync(ReservePrintFile command);

    /// <summary>The file, or null when the pin is free.</summary>
    [Alias("get"), ReadOnly]
    Task<PrintFileInfo?> GetAsync();

    /// <summary>Gives the file its content, which is stored already. Of two contents the first stays.</summary>
    [Alias("accept")]
    Task<PrintFileOutcome> AcceptAsync(AcceptPrintContent command);

    /// <summary>Changes options; a change that is refused changes nothing.</summary>
    [Alias("change")]
    Task<PrintFileOutcome> ChangeAsync(PrintOptionsChange change);

    /// <summary>What a terminal is told that was given the pin: that counts as a print, once a minute for each terminal.</summary>
    [Alias("take")]
    Task<TakeOutcome> TakeAsync(string terminal);

    /// <summary>Says by which job the file is printed, before that is queued; false when the pin has another file, or none.</summary>
    [Alias("bind-job")]
    Task<bool> BindJobAsync(Guid file, PrintJobPlace job);

    /// <summary>Puts the file into the staff's list, with what is known of its newest print; false when no file is uploaded.</summary>
    [Alias("add-to-list")]
    Task<bool> AddToListAsync();

    /// <summary>Forgets the file, its content and its job where that still waits, and frees the pin; false when it was free.</summary>
    [Alias("delete"), AtMostOnce]
    Task<bool> DeleteAsync();

    /// <summary>The same, when the file's time is over; false when it is not, or was there no more.</summary>
    [Alias("expire")]
    Task<bool> ExpireAsync();
}

/// <summary>A file to come.</summary>
/// <param name="Id">The file's id; the caller's own, so that it can ask again.</param>
/// <param name="Source">The program by which it comes, or empty.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.reserve")]
public sealed record ReservePrintFile(Guid Id, string Name, string Source, PrintOwner? Member, PrintOptions Options);

/// <summary>A member as a file's owner; name and numbers are in upper case.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.owner")]
public sealed record PrintOwner(long Id, string Surname, string? UnionNumber, string? StudentNumber);

/// <summary>A content that was checked and stored.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.accept")]
public sealed record AcceptPrintContent(string StoredName, int Pages, long Bytes);

/// <summary>A file, as others see it.</summary>
/// <param name="StoredName">The name of its content, or null before the upload.</param>
/// <param name="Pages">How many pages it has; 0 before the upload.</param>
/// <param name="Sheets">How many sheets the options need; 0 before the upload.</param>
/// <param name="ExpiresAt">When it is forgotten.</param>
/// <param name="Job">The newest job by which it is printed, or null.</param>
/// <param name="TakenBy">The terminal that last fetched it by its pin, without a job; or null.</param>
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
    PrintJobPlace? Job,
    string? TakenBy,
    DateTimeOffset? TakenAt
)
{
    public bool IsUploaded => StoredName is not null;
}

/// <summary>What a terminal is told that was given a pin.</summary>
/// <param name="IsInQuota">False when the owner has printed his sheets of this month; then it is not to be printed.</param>
/// <param name="File">The file, or null when the pin is free.</param>
/// <param name="Limit">The owner's sheets a month, where they are used up.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.take-outcome")]
public sealed record TakeOutcome(bool IsInQuota, PrintFileInfo? File, int? Limit = null);

/// <summary>Where a job is found.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.job-place")]
public sealed record PrintJobPlace(Guid Job, string Terminal);

/// <summary>What came of a change.</summary>
/// <param name="File">The file as it is now; null when there is none.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.file-outcome")]
public sealed record PrintFileOutcome(PrintFileStatus Status, PrintFileInfo? File);

/// <summary>Whether a change to a file was done, or why not.</summary>
[GenerateSerializer, Alias("actors.printing.file-status")]
public enum PrintFileStatus
{
    Done = 0,

    /// <summary>The pin is free: there is no file.</summary>
    Unknown = 1,
    AlreadyUploaded = 2,
    NoSuchPage = 3,
    TooManySheets = 4,
}

/// <summary>How a file is printed.</summary>
/// <param name="Pages">Page numbers and ranges from 1, separated by commas, in any order and with repeats; empty for all.</param>
/// <param name="Copies">From 1.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.options")]
public sealed record PrintOptions(string Pages, int Copies, bool TwoSided)
{
    /// <summary>All pages once, on one side.</summary>
    public static PrintOptions Default { get; } = new("", 1, TwoSided: false);

    /// <summary>
    /// As a terminal gets them: all pages by their numbers. Readers of PDF do not agree on every file, and one that finds more
    /// pages than were counted prints no more.
    /// </summary>
    public PrintOptions Numbered(int count) =>
        Pages.Length > 0
            ? this
            : this with
            {
                Pages = string.Create(CultureInfo.InvariantCulture, $"{(count == 1 ? "" : "1-")}{count}"),
            };

    public PrintOptions With(PrintOptionsChange change) =>
        new(change.Pages ?? Pages, change.Copies ?? Copies, change.TwoSided ?? TwoSided);
}

/// <summary>Options to change; those that are null stay.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.options-change")]
public sealed record PrintOptionsChange(string? Pages, int? Copies, bool? TwoSided);

/// <summary>
/// How many sheets a member may still print this month (Public:TimeZone). What is queued is held back until it was printed, which
/// charges it, or was not, which gives it back.
/// </summary>
[Alias("actors.printing.quota")]
public interface IPrintQuotaGrain : IGrainWithStringKey
{
    /// <summary>Holds sheets back; a print that is held already is not held again.</summary>
    [Alias("reserve")]
    Task<QuotaOutcome> ReserveAsync(ImmutableArray<SheetReservation> prints);

    /// <summary>These prints were counted, or will not be printed: nothing is held back for them any more.</summary>
    [Alias("release")]
    Task ReleaseAsync(ImmutableArray<Guid> prints);

    /// <summary>How many sheets are held back.</summary>
    [Alias("get-held")]
    Task<long> GetHeldAsync();

    /// <summary>Sets the member's own sheets a month; null for those of the settings.</summary>
    [Alias("set-limit")]
    Task SetLimitAsync(int? sheets);

    /// <summary>Gives sheets for this month or, if negative, takes them, once for each id; false when fewer are left than are to be taken.</summary>
    [Alias("grant")]
    Task<bool> GrantAsync(Guid id, int sheets);
}

/// <summary>Sheets for a print.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.reservation")]
public sealed record SheetReservation(Guid Print, int Sheets);

/// <summary>Whether a member may print so much.</summary>
/// <param name="IsReserved">Whether it is held back for the prints.</param>
/// <param name="Left">How many sheets are left; without the new prints when they were refused.</param>
/// <param name="Limit">The member's sheets a month; null without a limit.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.quota-outcome")]
public sealed record QuotaOutcome(bool IsReserved, long Left, int? Limit = null);
