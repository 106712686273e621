using Microsoft.Extensions.Configuration;

namespace Actors.Printing;

/// <summary>How printing behaves; the settings have the names of print-api (seed 001).</summary>
internal sealed class PrintingOptions : ISettings
{
    private const string UnambiguousSymbols = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789";

    public static string Section => "Print";

    /// <summary>Types of content that are taken, of which only PDF can be printed. Default: application/pdf.</summary>
    [ConfigurationKeyName("CONTENT_TYPES"), NotSecret]
    public IReadOnlyList<string> ContentTypes { get; set; } = ["application/pdf"];

    /// <summary>Largest file in bytes. Default: 25 MiB.</summary>
    [Range(1L, 1L << 31), ConfigurationKeyName("MAX_SIZE")]
    public long MaxSize { get; set; } = 25 << 20;

    /// <summary>Sheets of one file at most, all copies together. Default: 50.</summary>
    [Range(1, 10_000), ConfigurationKeyName("MAX_PAGE_COUNT")]
    public int MaxPageCount { get; set; } = 50;

    /// <summary>How long a file and its pin are kept, in hours. Default: 168, a week.</summary>
    [Range(1, 100_000), ConfigurationKeyName("STORAGE_TIME")]
    public int StorageTime { get; set; } = 168;

    /// <summary>Whether members without a union number may print. Default: no.</summary>
    [ConfigurationKeyName("ALLOW_STUDENT_NUMBER")]
    public bool AllowStudentNumber { get; set; }

    /// <summary>What pins are made of; case does not count. Default: letters and digits without 0, O, 1 and I.</summary>
    [
        RegularExpression(
            "^[A-Z0-9]{2,36}$",
            ErrorMessage = "{0} must be capital letters A to Z and digits, at least two"
        ),
        ConfigurationKeyName("PIN_SYMBOLS")
    ]
    [NotSecret]
    public string PinSymbols { get; set; } = UnambiguousSymbols;

    /// <summary>Symbols of a pin. Default: 6.</summary>
    [Range(4, 64), ConfigurationKeyName("PIN_LENGTH")]
    public int PinLength { get; set; } = 6;

    /// <summary>What stands before a QR token on the screen. Default: the address of the upload page, up to the code.</summary>
    [StringLength(1_000), ConfigurationKeyName("QR_TOKEN_PREFIX"), NotSecret]
    public string? QrTokenPrefix { get; set; }

    /// <summary>What QR tokens are made of. Default: letters and digits without 0, O, 1 and I.</summary>
    [
        RegularExpression("^[A-Za-z0-9]{2,62}$", ErrorMessage = "{0} must be letters and digits, at least two"),
        ConfigurationKeyName("QR_TOKEN_SYMBOLS")
    ]
    [NotSecret]
    public string QrTokenSymbols { get; set; } = UnambiguousSymbols;

    /// <summary>Symbols of a QR token. Default: 6.</summary>
    [Range(4, 64), ConfigurationKeyName("QR_TOKEN_LENGTH")]
    public int QrTokenLength { get; set; } = 6;

    /// <summary>How long a QR token is shown, in seconds. Default: 30.</summary>
    [Range(1, 86_400), ConfigurationKeyName("QR_TOKEN_TTL")]
    public int QrTokenTtl { get; set; } = 30;

    /// <summary>How long it is still good after it left the screen, in seconds. Default: 5.</summary>
    [Range(0, 3_600), ConfigurationKeyName("QR_TOKEN_DELAY")]
    public int QrTokenDelay { get; set; } = 5;

    /// <summary>The folder of uploaded files. Default: files in the data folder, or in a cluster its database.</summary>
    [ConfigurationKeyName("STATIC_FOLDER"), NotSecret]
    public string? StaticFolder { get; set; }

    /// <summary>The same by its other name.</summary>
    [ConfigurationKeyName("STATIC_PATH"), NotSecret]
    public string? StaticPath { get; set; }

    /// <summary>How long a connection has to prove that it lives when another one wants its place. Default: 1 second.</summary>
    [Range(typeof(TimeSpan), "00:00:00.0500000", "00:01:00")]
    public TimeSpan ProbeTime { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>Where the routes lie. Default: /print.</summary>
    [RegularExpression("^(/[A-Za-z0-9_-]{1,50}){1,5}$", ErrorMessage = "{0} must be a path such as /print"), NotSecret]
    public string Prefix { get; set; } = "/print";

    /// <summary>Sheets that a member may print in a month (Public:TimeZone), unless he has a limit of his own. Default: as many as he likes.</summary>
    [Range(1, 1_000_000)]
    public int? MonthlySheets { get; set; }

    /// <summary>Files that a member may have here at once. Default: 100.</summary>
    [Range(1, 1_000_000)]
    public int MemberFiles { get; set; } = 100;

    /// <summary>Their bytes, all together. Default: 500 MiB.</summary>
    [Range(1L, 1L << 50)]
    public long MemberBytes { get; set; } = 500L << 20;

    /// <summary>Files from one address, which may be that of a whole house; a token with print.file.send has no limit. Default: 2,000.</summary>
    [Range(1, 10_000_000)]
    public int AddressFiles { get; set; } = 2_000;

    /// <summary>Their bytes, all together. Default: 10 GiB.</summary>
    [Range(1L, 1L << 50)]
    public long AddressBytes { get; set; } = 10L << 30;

    /// <summary>Bytes of all unfinished uploads that one API process keeps on disk. Default: 1.5 GiB.</summary>
    [Range(1L, 1L << 50)]
    public long SpoolBytes { get; set; } = 1536L << 20;

    /// <summary>Wrong pins in ten minutes after which an address is refused. Default: 5.</summary>
    [Range(1, 1_000_000)]
    public int PinMisses { get; set; } = 5;

    /// <summary>Wrong pins in ten minutes after which a terminal is refused. Default: 10.</summary>
    [Range(1, 1_000_000)]
    public int TerminalPinMisses { get; set; } = 10;

    /// <summary>Wrong pins of all strangers in ten minutes after which a pin needs its owner's surname. Default: 8.</summary>
    [Range(1, 1_000_000)]
    public int TotalPinMisses { get; set; } = 8;

    /// <summary>Wrong pins of all terminals in ten minutes after which only those without any are answered. Default: 12.</summary>
    [Range(1, 1_000_000)]
    public int TotalTerminalPinMisses { get; set; } = 12;

    /// <summary>How long a kiosk's pairing code is good. Default: 10 minutes.</summary>
    [Range(typeof(TimeSpan), "00:01:00", "1.00:00:00")]
    public TimeSpan PairingTime { get; set; } = TimeSpan.FromMinutes(10);

    /// <summary>Jobs and commands that may wait for one terminal. Default: 50.</summary>
    [Range(1, 1_000)]
    public int MaxWaiting { get; set; } = 50;

    /// <summary>What print dialogs, notifications and mails call the counter. Default: Counter.</summary>
    [StringLength(60, MinimumLength = 1), NotSecret]
    public string PrinterName { get; set; } = "Counter";

    /// <summary>Where <c>convert.sh --listen</c> is: a socket's path, or host:port. Default: none, each file gets a box by bubblewrap.</summary>
    [NotSecret]
    public string? Converter { get; set; }

    public IEnumerable<string> Problems()
    {
        if (
            Converter is not (null or ['/', ..] and { Length: < 100 })
            && !(Uri.TryCreate($"tcp://{Converter}", UriKind.Absolute, out var address) && address.Port > 0)
        )
        {
            yield return $"Print:Converter is '{Converter}', but must be the path of a socket, or a host and a port such as converter:7000.";
        }

        if (ContentTypes.Any(type => !type.Contains('/', StringComparison.Ordinal)))
        {
            yield return "Print:CONTENT_TYPES has what is no type of content, such as application/pdf.";
        }

        if (StaticFolder is { } folder && StaticPath is { } path && folder != path)
        {
            yield return "Print:STATIC_FOLDER and Print:STATIC_PATH are two names of one setting, but differ.";
        }

        if (
            PinSymbols.Distinct().Count() < PinSymbols.Length
            || QrTokenSymbols.Distinct().Count() < QrTokenSymbols.Length
        )
        {
            yield return "Print:PIN_SYMBOLS and Print:QR_TOKEN_SYMBOLS must not name a symbol twice.";
        }
    }
}
