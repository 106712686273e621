using Actors.Api.StaffConsole.Administration;

namespace Actors.Api.Printing;

/// <summary>The labels and explanations of the settings for printing.</summary>
internal static class PrintingSettingTexts
{
    private static readonly LocalizableText s_storageLimit = Translatable("Beyond this limit, new files are refused.");

    private static readonly LocalizableText s_fileFolder = Translatable(
        "Without it, files are kept in the data folder or the database."
    );

    private static readonly LocalizableText s_terminalCode = Translatable(
        "This code links a phone to the print terminal. It is not a PIN."
    );

    public static IReadOnlyList<SettingTopic> Topics { get; } =
    [
        new(
            Translatable("Printing"),
            Translatable("Files, quotas, PINs and print terminals."),
            [
                new(
                    "Print:MAX_SIZE",
                    Translatable("Largest file"),
                    Translatable("Larger files are refused."),
                    Unit: SettingUnit.Bytes
                ),
                new("Print:MAX_PAGE_COUNT", Translatable("Most sheets per file"), Translatable("All copies count.")),
                new(
                    "Print:STORAGE_TIME",
                    Translatable("Keep files for"),
                    Translatable("After this time, the file and its PIN are deleted."),
                    Unit: SettingUnit.Hours
                ),
                new(
                    "Print:MonthlySheets",
                    Translatable("Sheets per member and month"),
                    Translatable("Applies only if no limit is set on the page of members.")
                ),
                new(
                    "Print:ALLOW_STUDENT_NUMBER",
                    Translatable("A student number is enough to print"),
                    Translatable("Otherwise, a member number is required.")
                ),
                new(
                    "Print:PrinterName",
                    Translatable("Printer name"),
                    Translatable("Shown in print dialogs, notifications and emails.")
                ),
                new("Print:MemberFiles", Translatable("Stored files per member"), s_storageLimit),
                new("Print:MemberBytes", Translatable("Storage per member"), s_storageLimit, Unit: SettingUnit.Bytes),
                new(
                    "Print:AddressFiles",
                    Translatable("Stored files per IP address"),
                    Translatable("A whole building may share one address.")
                ),
                new(
                    "Print:AddressBytes",
                    Translatable("Storage per IP address"),
                    s_storageLimit,
                    Unit: SettingUnit.Bytes
                ),
                new(
                    "Print:SpoolBytes",
                    Translatable("Disk space for unfinished uploads"),
                    Translatable("When it is full, new uploads must be tried again later."),
                    Unit: SettingUnit.Bytes
                ),
                new(
                    "Print:CONTENT_TYPES",
                    Translatable("Accepted file types"),
                    Translatable("Other formats are converted first.")
                ),
                new(
                    "Print:Converter",
                    Translatable("Address of the document converter"),
                    Translatable("Without it, files are converted on this server.")
                ),
                new("Print:STATIC_FOLDER", Translatable("Folder for uploaded files"), s_fileFolder),
                new("Print:STATIC_PATH", Translatable("Folder for uploaded files (older name)"), s_fileFolder),
                new(
                    "Print:PIN_LENGTH",
                    Translatable("Length of a PIN"),
                    Translatable("A longer PIN is harder to guess, but slower to type.")
                ),
                new(
                    "Print:PIN_SYMBOLS",
                    Translatable("Characters in a PIN"),
                    Translatable("New PINs use only these letters and digits.")
                ),
                new("Print:PinMisses", Translatable("Wrong PINs per IP address"), SettingExplanations.Blocking),
                new(
                    "Print:TerminalPinMisses",
                    Translatable("Wrong PINs per print terminal"),
                    SettingExplanations.Blocking
                ),
                new(
                    "Print:TotalPinMisses",
                    Translatable("Wrong PINs from all visitors together"),
                    Translatable("Beyond this number in ten minutes, the last name is asked for too.")
                ),
                new(
                    "Print:TotalTerminalPinMisses",
                    Translatable("Wrong PINs at all print terminals together"),
                    Translatable("Beyond this number in ten minutes, one wrong PIN blocks a print terminal.")
                ),
                new(
                    "Print:QR_TOKEN_TTL",
                    Translatable("A print terminal’s QR code changes every"),
                    Translatable("A photo of the code therefore soon stops working."),
                    Unit: SettingUnit.Seconds
                ),
                new(
                    "Print:QR_TOKEN_DELAY",
                    Translatable("An old QR code still works for"),
                    Translatable("Leaves time to finish if the code changes just after a scan."),
                    Unit: SettingUnit.Seconds
                ),
                new("Print:QR_TOKEN_LENGTH", Translatable("Length of a print terminal’s code"), s_terminalCode),
                new("Print:QR_TOKEN_SYMBOLS", Translatable("Characters in a print terminal’s code"), s_terminalCode),
                new(
                    "Print:QR_TOKEN_PREFIX",
                    Translatable("Link in a print terminal’s QR code"),
                    Translatable("Without it, the QR code opens the print page.")
                ),
                new("Print:Prefix", Translatable("Path of the printing API"), SettingExplanations.ApiPath),
            ]
        ),
        new(
            Translatable("Printing by email"),
            Translatable("The mailbox to which members send their documents."),
            [
                new("Mailbox:Address", Translatable("Address for documents")),
                new(
                    "Mailbox:Host",
                    Translatable("IMAP server"),
                    Translatable("Without it, members cannot print by email.")
                ),
                new("Mailbox:Port", Translatable("Port"), SettingExplanations.MailPort),
                new("Mailbox:User", Translatable("User name"), SettingExplanations.MailAccount),
                new("Mailbox:Password", Translatable("Password"), SettingExplanations.MailAccount),
                new("Mailbox:OAuthTokenUrl", Translatable("OAuth token address"), SettingExplanations.MailOAuth),
                new("Mailbox:OAuthClientId", Translatable("OAuth application ID"), SettingExplanations.MailOAuth),
                new(
                    "Mailbox:OAuthClientSecret",
                    Translatable("OAuth application secret"),
                    SettingExplanations.MailOAuth
                ),
                new("Mailbox:OAuthScope", Translatable("OAuth scope"), SettingExplanations.MailOAuth),
                new("Mailbox:Interval", Translatable("Check the mailbox every")),
                new(
                    "Mailbox:AuthServId",
                    Translatable("Server that verifies senders"),
                    Translatable("The name that your provider writes in the Authentication-Results header.")
                ),
                new(
                    "Mailbox:Trust",
                    Translatable("When to trust that verification"),
                    Translatable("Depends on your email provider. Guards against forged senders.")
                ),
            ]
        ),
    ];
}
