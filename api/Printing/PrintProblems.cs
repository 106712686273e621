namespace Actors.Api.Printing;

/// <summary>
/// The errors of the print service. Errors from print-api keep their exact English and Russian wording, including
/// spelling mistakes.
/// </summary>
/// <remarks>
/// print-api routes return no error code, so the print page recognises some errors by a phrase of their English
/// message, such as "too many files". Check web/src/printing/print-page/api/problems.ts before you reword one.
/// </remarks>
internal static class PrintProblems
{
    private static readonly Dictionary<string, Problem> s_problemsByCode = new(StringComparer.Ordinal);

    public static readonly Problem UnknownMember = Create(
        "member_unknown",
        404,
        TranslatableIn("print member", "User not found")
    );
    public static readonly Problem DuplicateMembers = Create(
        "members_duplicate",
        400,
        Translatable("Duplicates by union_numbers or student_numbers")
    );
    public static readonly Problem NotAMember = Create(
        "member_none",
        403,
        Translatable("User is not found in trade union list")
    );
    public static readonly Problem NoPinAvailable = Create(
        "pin_none_free",
        500,
        Translatable("Can not generate PIN. Too many users?")
    );
    public static readonly Problem UnknownPin = Create("pin_unknown", 404, Translatable("Pin not found"));
    public static readonly Problem SurnameNeeded = Create(
        "surname_needed",
        429,
        Translatable(
            "Too many wrong PINs were entered across all users. Add the owner's surname to the PIN, or try "
                + "again later."
        )
    );
    public static readonly Problem NoFileReceived = Create("file_missing", 400, Translatable("No file was recieved"));
    public static readonly Problem UnsupportedType = Create(
        "file_type",
        415,
        Translatable("Files of this type are not allowed")
    );
    public static readonly Problem AlreadyUploaded = Create(
        "file_uploaded",
        415,
        Translatable("File has been already uploaded")
    );
    public static readonly Problem FileCorrupted = Create("file_corrupted", 415, Translatable("File is corrupted"));
    public static readonly Problem FileTruncated = Create(
        "file_truncated",
        415,
        Translatable("File is corrupted: its end is missing, download it again")
    );
    public static readonly Problem FormatUnknown = Create(
        "file_format",
        415,
        Translatable("This kind of file cannot be printed")
    );
    public static readonly Problem ConversionFailed = Create(
        "file_not_converted",
        415,
        Translatable("The file cannot be converted: it is damaged or too complex. Send it as a PDF.")
    );
    public static readonly Problem PasswordProtected = Create(
        "file_password_protected",
        415,
        Translatable("The file is password-protected. Save a copy without a password and try again.")
    );
    public static readonly Problem DynamicForm = Create(
        "file_dynamic_form",
        415,
        Translatable(
            "This XFA form opens only in Adobe Acrobat Reader. Open it there, print it to a new PDF and "
                + "send that file."
        )
    );
    public static readonly Problem Portfolio = Create(
        "file_portfolio",
        415,
        Translatable(
            "This PDF is a portfolio of other files. Open it in Adobe Acrobat Reader, save those files and "
                + "send them."
        )
    );
    public static readonly Problem RightsManaged = Create(
        "file_rights_managed",
        415,
        Translatable("This PDF is locked by rights management. Ask its author for an unprotected copy.")
    );
    public static readonly Problem PhotoTooLarge = Create(
        "photo_too_large",
        415,
        Translatable(
            "This picture has too many pixels: the limit is 70 megapixels, or less for some JPEG files. "
                + "Send a smaller copy or a screenshot."
        )
    );
    public static readonly Problem PhotoFormat = Create(
        "photo_format",
        415,
        Translatable("This kind of picture cannot be printed here. Export it as a JPEG, or send a screenshot.")
    );
    public static readonly Problem UnknownPrinter = Create(
        "printer_unknown",
        404,
        Translatable("This printer address was revoked or does not exist. Create a new one on the print page.")
    );
    public static readonly Problem TooManyPrinters = Create(
        "printers_too_many",
        409,
        Translatable("This member has too many printer addresses. Revoke one, or ask the staff to revoke them all.")
    );
    public static readonly Problem TooManyFilesInJob = Create(
        "job_files_too_many",
        413,
        Translatable("This print job has too many files. Send this file and the following ones again.")
    );
    public static readonly Problem MailAddressInvalid = Create(
        "mail_address_invalid",
        400,
        Translatable("This is not a valid email address.")
    );
    public static readonly Problem MailCodeInvalid = Create(
        "mail_code_invalid",
        400,
        Translatable("The code is wrong or no longer valid.")
    );
    public static readonly Problem TooManyMailCodes = Create(
        "mail_codes_too_many",
        429,
        Translatable("Too many codes were requested. Try again tomorrow.")
    );
    public static readonly Problem FileNotUploaded = Create(
        "file_absent",
        415,
        Translatable("File has not been uploaded yet")
    );
    public static readonly Problem FileTooLarge = Create(
        "file_too_large",
        413,
        TranslatableIn("file size", "Content too large")
    );
    public static readonly Problem TooManySheets = Create(
        "file_too_long",
        413,
        TranslatableIn("number of sheets", "Content too large")
    );
    public static readonly Problem NoSuchPage = Create(
        "page_unknown",
        416,
        TranslatableIn("page range", "Invalid format")
    );
    public static readonly Problem InvalidFileName = Create(
        "file_name",
        422,
        Translatable("Unprocessable file instance")
    );
    public static readonly Problem FilesNotFound = Create(
        "files_unknown",
        404,
        TranslatableIn("print file", "File not found")
    );
    public static readonly Problem UnknownQrToken = Create("qr_unknown", 400, Translatable("Terminal not found by QR"));
    public static readonly Problem UnknownTerminal = Create(
        "terminal_unknown",
        400,
        Translatable("Terminal not found by token")
    );
    public static readonly Problem TerminalQueueFull = Create(
        "terminal_full",
        503,
        Translatable("The terminal's queue is full. Try again later.")
    );
    public static readonly Problem SampleMismatch = Create(
        "sample_mismatch",
        403,
        Translatable("Nothing was printed. Sample files need the sample terminal, and other files need a real one.")
    );
    public static readonly Problem NoSheetsLeft = Create(
        "quota_exceeded",
        403,
        Translatable("The sheet quota is used up")
    );
    public static readonly Problem NoGuestSheetsLeft = Create(
        "guest_quota_exceeded",
        403,
        Translatable("This print exceeds the daily sheet limit for guests")
    );
    public static readonly Problem GuestPrintingOff = Create(
        "guest_printing_off",
        403,
        Translatable("Guest printing is switched off. Ask a member of staff.")
    );
    public static readonly Problem MembershipEnded = Create(
        "membership_ended",
        403,
        Translatable("Your membership has ended. Ask a member of staff to renew it.")
    );
    public static readonly Problem GuestKeyMissing = Create(
        "guest_key_missing",
        403,
        Translatable("Send a member's surname and number, or 32 to 128 random characters in the X-Guest-Key header.")
    );
    public static readonly Problem NotTheGuest = Create(
        "guest_file_foreign",
        403,
        Translatable("Only the device that sent this file may change or delete it")
    );
    public static readonly Problem StorageQuotaExceeded = Create(
        "files_too_many",
        413,
        Translatable("You have too many files stored here. Delete some, or wait until the oldest expire.")
    );
    public static readonly Problem JobAlreadyReceived = Create(
        "job_taken",
        409,
        Translatable("The terminal has already received this job")
    );
    public static readonly Problem AlreadyQueued = Create(
        "file_queued",
        409,
        Translatable("This file is already in the queue. You do not need to enter its PIN again.")
    );
    public static readonly Problem NoJob = Create("job_unknown", 404, Translatable("This file is not being printed"));
    public static readonly Problem TerminalAlreadyConnected = Create(
        "token_used",
        409,
        Translatable("This terminal is already connected")
    );
    public static readonly Problem UnknownPairing = Create(
        "pairing_unknown",
        404,
        Translatable("No print terminal shows this code")
    );
    public static readonly Problem NotTheOwner = Create(
        "file_foreign",
        403,
        Translatable("Only the file's owner may delete it")
    );
    public static readonly Problem NotThePrintsOwner = Create(
        "print_foreign",
        403,
        Translatable("Only the person who uploaded this file can ask for a refund.")
    );
    public static readonly Problem PrintNotCounted = Create(
        "print_not_counted",
        404,
        Translatable("No sheets were counted.")
    );
    public static readonly Problem TooManyRefundRequests = Create(
        "refund_requests_too_many",
        409,
        Translatable("Too many refund requests are waiting for an answer. Ask a member of staff.")
    );
    public static readonly Problem WebSocketRequired = Create(
        "upgrade_required",
        426,
        Translatable("This route requires a WebSocket connection")
    );

    /// <summary>Returns the print problem with the given code, or null if there is none.</summary>
    public static Problem? Find(string code) => s_problemsByCode.GetValueOrDefault(code);

    public static PrintResult CreateUnknownPinResult(string pin) =>
        new(UnknownPin, pin.Length == 0 ? null : Translatable("Pin {pin} not found", pin));

    public static PrintResult CreateFilesNotFoundResult(int count) =>
        new(FilesNotFound, Translatable("{number} file(s) not found", count));

    public static PrintResult Create(PrintFileStatus status, string pin, PrintingOptions options) =>
        status switch
        {
            PrintFileStatus.Unknown => CreateUnknownPinResult(pin),
            PrintFileStatus.AlreadyUploaded => new(AlreadyUploaded),
            PrintFileStatus.NoSuchPage => new(NoSuchPage),
            PrintFileStatus.TooManySheets => new(
                TooManySheets,
                Translatable("Content too large, count of page: {max} is allowed", options.MaxPageCount)
            ),
            _ => throw new ArgumentOutOfRangeException(nameof(status), status, message: null),
        };

    /// <summary>Creates the error for prints whose sheets were not reserved.</summary>
    public static PrintResult Create(QuotaOutcome refused) =>
        refused switch
        {
            { Refusal: { } refusal } => new(Get(refusal)),
            { IsGuest: true } => CreateGuestQuotaExceededResult(refused.Left),
            _ => CreateQuotaExceededResult(refused.Limit, refused.IsDaily, refused.Left),
        };

    /// <summary>Creates the error for a terminal's PIN lookup, which names the limit but not the sheets that are left.</summary>
    public static PrintResult CreateForLookup(QuotaOutcome refused) =>
        refused switch
        {
            { Refusal: not null } => Create(refused),
            { IsGuest: true } => new(NoGuestSheetsLeft),
            _ => CreateQuotaExceededResult(refused.Limit, refused.IsDaily, left: null),
        };

    public static Problem Get(PrintRefusal refusal) =>
        refusal is PrintRefusal.GuestPrintingOff ? GuestPrintingOff : MembershipEnded;

    /// <summary>Creates the error for a print that would exceed the owner's daily or monthly sheet limit.</summary>
    /// <param name="left">The number of sheets that the owner has left, or null if unknown.</param>
    public static PrintResult CreateQuotaExceededResult(int? limit, bool isDaily, long? left) =>
        new(
            NoSheetsLeft,
            (isDaily, left) switch
            {
                (true, null) => Translatable("{limit} sheets a day are allowed", limit),
                (true, _) => Translatable("{limit} sheets a day are allowed, {left} are left", limit, left),
                (false, null) => Translatable("{limit} sheets a month are allowed", limit),
                (false, _) => Translatable("{limit} sheets a month are allowed, {left} are left", limit, left),
            }
        );

    /// <summary>Creates the error for a two-sided file that exceeds the sheet limit on a one-sided printer.</summary>
    public static PrintResult CreateTooLongSingleSidedResult(PrintingOptions options) =>
        new(
            TooManySheets,
            Translatable(
                "This terminal prints single-sided only, and the sheet limit is {max}. Choose fewer pages or copies.",
                options.MaxPageCount
            )
        );

    /// <summary>Creates the error for a print that would exceed one of the daily limits for guests.</summary>
    public static PrintResult CreateGuestQuotaExceededResult(long left) =>
        new(
            NoGuestSheetsLeft,
            Translatable("This print exceeds the daily sheet limit for guests, {left} are left", left)
        );

    public static PrintResult CreateFileTooLargeResult(PrintingOptions options) =>
        new(FileTooLarge, Translatable("Content too large, {max} bytes allowed", options.MaxSize));

    /// <summary>Creates the error for a print-api upload with a content type that is not allowed.</summary>
    public static IResult CreateUnsupportedTypeResult(PrintingOptions options, string? type)
    {
        var allowed = string.Join(", ", options.ContentTypes);
        var detail = type is null
            ? Translatable("Only {allowed} files allowed, but nothing was recieved", allowed)
            : Translatable("Only {allowed} files allowed, but {type} was recieved", allowed, type);
        var details = UnsupportedType.ToDetails(detail);

        // In print-api, the Russian message differs from the English one: it omits the received content type.
        PrintApiErrorFormat.SetRussianSource(
            details,
            Translatable("Unsupported file type. Allowed: {allowed}", allowed)
        );
        return Results.Problem(details);
    }

    private static Problem Create(string code, int status, LocalizableText title)
    {
        var problem = new Problem(code, status, title);
        s_problemsByCode[code] = problem;
        return problem;
    }
}
