using Microsoft.Extensions.Configuration;

namespace Actors.Printing;

/// <summary>
/// Settings for printing. The uppercase keys keep their names from print-api (docs/how-to/migrate.md).
/// </summary>
public sealed class PrintingOptions : ISettings
{
    private const string UnambiguousSymbols = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789";

    public static string Section => "Print";

    /// <summary>The accepted media types. Only PDF can be printed. Default: application/pdf.</summary>
    [ConfigurationKeyName("CONTENT_TYPES"), NotSecret]
    public IReadOnlyList<string> ContentTypes { get; set; } = ["application/pdf"];

    /// <summary>The maximum file size in bytes. Default: 25 MiB.</summary>
    [Range(1L, 1L << 31), ConfigurationKeyName("MAX_SIZE")]
    public long MaxSize { get; set; } = 25 << 20;

    /// <summary>The maximum number of sheets per file, including all copies. Default: 50.</summary>
    [Range(1, 10_000), ConfigurationKeyName("MAX_PAGE_COUNT")]
    public int MaxPageCount { get; set; } = 50;

    /// <summary>
    /// How long a file and its PIN are kept, in hours. If set, it overrides the period chosen in the console. Default:
    /// 168, a week.
    /// </summary>
    [Range(1, 100_000), ConfigurationKeyName("STORAGE_TIME")]
    public int StorageTime { get; set; } = 168;

    /// <summary>Whether members who have only a student number, and no union number, may print. Default: no.</summary>
    [ConfigurationKeyName("ALLOW_STUDENT_NUMBER")]
    public bool AllowStudentNumber { get; set; }

    /// <summary>
    /// The alphabet for PINs, which are case-insensitive. Default: letters and digits without 0, O, 1 and I.
    /// </summary>
    [
        RegularExpression(
            "^[A-Z0-9]{2,36}$",
            ErrorMessage = "{0} must be capital letters A to Z and digits, at least two"
        ),
        ConfigurationKeyName("PIN_SYMBOLS")
    ]
    [NotSecret]
    public string PinSymbols { get; set; } = UnambiguousSymbols;

    /// <summary>The number of characters in a PIN. Default: 6.</summary>
    [Range(4, 64), ConfigurationKeyName("PIN_LENGTH")]
    public int PinLength { get; set; } = 6;

    /// <summary>
    /// The text that precedes the QR token in a terminal's QR code. Default: the URL of the upload page.
    /// </summary>
    [StringLength(1_000), ConfigurationKeyName("QR_TOKEN_PREFIX"), NotSecret]
    public string? QrTokenPrefix { get; set; }

    /// <summary>The alphabet for QR tokens. Default: letters and digits without 0, O, 1 and I.</summary>
    [
        RegularExpression("^[A-Za-z0-9]{2,62}$", ErrorMessage = "{0} must be letters and digits, at least two"),
        ConfigurationKeyName("QR_TOKEN_SYMBOLS")
    ]
    [NotSecret]
    public string QrTokenSymbols { get; set; } = UnambiguousSymbols;

    /// <summary>The number of characters in a QR token. Default: 6.</summary>
    [Range(4, 64), ConfigurationKeyName("QR_TOKEN_LENGTH")]
    public int QrTokenLength { get; set; } = 6;

    /// <summary>How long a QR token is shown, in seconds. Default: 30.</summary>
    [Range(1, 86_400), ConfigurationKeyName("QR_TOKEN_TTL")]
    public int QrTokenTtl { get; set; } = 30;

    /// <summary>How long a QR token stays valid after it has left the screen, in seconds. Default: 5.</summary>
    [Range(0, 3_600), ConfigurationKeyName("QR_TOKEN_DELAY")]
    public int QrTokenDelay { get; set; } = 5;

    /// <summary>
    /// The folder for uploaded files. Default: the files subfolder of the data folder, or the database in a cluster.
    /// </summary>
    [ConfigurationKeyName("STATIC_FOLDER"), NotSecret]
    public string? StaticFolder { get; set; }

    /// <summary>An alias for STATIC_FOLDER.</summary>
    [ConfigurationKeyName("STATIC_PATH"), NotSecret]
    public string? StaticPath { get; set; }

    /// <summary>
    /// If a connected terminal opens a second connection, the first is pinged, and is replaced unless it responds
    /// within this time. A terminal that reconnects after a network failure waits this long.
    /// </summary>
    /// <remarks>Not a setting. Only tests change it.</remarks>
    public TimeSpan ProbeTime { get; internal set; } = TimeSpan.FromSeconds(1);

    /// <summary>The path prefix of the printing endpoints. Default: /print.</summary>
    [RegularExpression("^(/[A-Za-z0-9_-]{1,50}){1,5}$", ErrorMessage = "{0} must be a path such as /print"), NotSecret]
    public string Prefix { get; set; } = "/print";

    /// <summary>
    /// The monthly sheet quota for members who have no limit of their own or of their group. A general limit that is
    /// set in the console overrides it. Months follow Public:TimeZone. Default: unlimited.
    /// </summary>
    [Range(1, 1_000_000)]
    public int? MonthlySheets { get; set; }

    /// <summary>The maximum number of stored files per member. Default: 100.</summary>
    [Range(1, 1_000_000)]
    public int MemberFiles { get; set; } = 100;

    /// <summary>The maximum total size of a member's stored files, in bytes. Default: 500 MiB.</summary>
    [Range(1L, 1L << 50)]
    public long MemberBytes { get; set; } = 500L << 20;

    /// <summary>
    /// The maximum number of stored files per IP address. A whole building may share one IP address. API tokens with
    /// the print.file.send scope are exempt. Default: 2,000.
    /// </summary>
    [Range(1, 10_000_000)]
    public int AddressFiles { get; set; } = 2_000;

    /// <summary>The maximum total size of the stored files per IP address, in bytes. Default: 10 GiB.</summary>
    [Range(1L, 1L << 50)]
    public long AddressBytes { get; set; } = 10L << 30;

    /// <summary>The maximum disk space for unfinished uploads per API process, in bytes. Default: 1.5 GiB.</summary>
    [Range(1L, 1L << 50)]
    [PerProcess]
    public long SpoolBytes { get; set; } = 1536L << 20;

    /// <summary>The number of wrong PINs in ten minutes after which an IP address is blocked. Default: 5.</summary>
    [Range(1, 1_000_000)]
    public int PinMisses { get; set; } = 5;

    /// <summary>The number of wrong PINs in ten minutes after which a terminal is blocked. Default: 10.</summary>
    [Range(1, 1_000_000)]
    public int TerminalPinMisses { get; set; } = 10;

    /// <summary>
    /// The limit on wrong PINs from all anonymous callers together in ten minutes. Once it is reached, callers must
    /// send the owner's surname with each PIN that another network registered. Default: 8.
    /// </summary>
    [Range(1, 1_000_000)]
    public int TotalPinMisses { get; set; } = 8;

    /// <summary>
    /// The limit on wrong PINs from all terminals together in ten minutes. Once it is reached, a single wrong PIN
    /// blocks a terminal. Default: 12.
    /// </summary>
    [Range(1, 1_000_000)]
    public int TotalTerminalPinMisses { get; set; } = 12;

    /// <summary>
    /// The maximum number of queued jobs and commands per terminal. The whole queue is written with each change.
    /// </summary>
    /// <remarks>Not a setting. Only tests change it.</remarks>
    public int MaxWaiting { get; internal set; } = 50;

    /// <summary>How long after its last download a print-api terminal is sent the next job.</summary>
    /// <remarks>Not a setting. Only tests change it.</remarks>
    public TimeSpan JobPause { get; internal set; } = TimeSpan.FromSeconds(30);

    /// <summary>The printer name shown in print dialogs, notifications and emails. Default: Counter.</summary>
    [StringLength(60, MinimumLength = 1), NotSecret]
    public string PrinterName { get; set; } = "Counter";

    /// <summary>
    /// The address of the document converter (<c>convert.sh --listen</c>): a Unix socket path or host:port. Default:
    /// none, so each file is converted locally in a bubblewrap sandbox.
    /// </summary>
    [NotSecret]
    [PerProcess]
    public string? Converter { get; set; }

    public IEnumerable<string> Validate()
    {
        var isUnsetOrSocketPath = Converter is null or (['/', ..] and { Length: < 100 });
        var isHostAndPort = Uri.TryCreate($"tcp://{Converter}", UriKind.Absolute, out var address) && address.Port > 0;
        if (!isUnsetOrSocketPath && !isHostAndPort)
        {
            yield return $"Print:Converter is '{Converter}', but must be the path of a socket, "
                + "or a host and a port such as converter:7000.";
        }

        if (ContentTypes.Any(type => !type.Contains('/', StringComparison.Ordinal)))
        {
            yield return "Print:CONTENT_TYPES must contain only media types, such as application/pdf.";
        }

        if (StaticFolder is { } folder && StaticPath is { } path && folder != path)
        {
            yield return "Print:STATIC_FOLDER and Print:STATIC_PATH are aliases with different values. Set only one.";
        }

        if (
            PinSymbols.Distinct().Count() < PinSymbols.Length
            || QrTokenSymbols.Distinct().Count() < QrTokenSymbols.Length
        )
        {
            yield return "Print:PIN_SYMBOLS and Print:QR_TOKEN_SYMBOLS must not contain duplicate characters.";
        }
    }
}
