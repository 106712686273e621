namespace Actors.Api.Auth;

/// <summary>The scopes that a token can have. Any other scope is rejected when a token is created.</summary>
internal static class Scopes
{
    /// <summary>Grants every scope, and allows managing tokens.</summary>
    public const string Admin = "admin";
    public const string AuditRead = "audit.read";
    public const string TallyAdmin = "tally.admin";
    public const string TallyRead = "tally.read";
    public const string TallyWrite = "tally.write";

    /// <summary>Allows finding single attendees and checking them in and out, but not listing them.</summary>
    public const string TallyDesk = "tally.desk";
    public const string ConsoleRead = "console.read";
    public const string PrintUserCreate = "print.user.create";
    public const string PrintUserUpdate = "print.user.update";
    public const string PrintUserDelete = "print.user.delete";
    public const string PrintTerminalService = "print.terminal.service";
    public const string PrintQrTaskGet = "print.qr_task.get";
    public const string PrintFileSend = "print.file.send";
    public const string PrintFileService = "print.file.service";
    public const string MeetingsRead = "meetings.read";
    public const string MeetingsWrite = "meetings.write";
    public const string MeetingsManage = "meetings.manage";
    public const string PushUser = "push.user";
    public const string PushSend = "push.send";
    public const string PushManage = "push.manage";
    public const string PermitsRead = "permits.read";
    public const string PermitsWrite = "permits.write";
    public const string PermitsAdmin = "permits.admin";
    public const string PrivacyManage = "privacy.manage";

    public static IReadOnlyList<string> All { get; } =
    [
        Admin,
        AuditRead,
        TallyAdmin,
        TallyRead,
        TallyWrite,
        TallyDesk,
        ConsoleRead,
        PrintUserCreate,
        PrintUserUpdate,
        PrintUserDelete,
        PrintTerminalService,
        PrintQrTaskGet,
        PrintFileSend,
        PrintFileService,
        MeetingsRead,
        MeetingsWrite,
        MeetingsManage,
        PushUser,
        PushSend,
        PushManage,
        PermitsRead,
        PermitsWrite,
        PermitsAdmin,
        PrivacyManage,
    ];

    public static bool IsKnown(string scope) => All.Contains(scope, StringComparer.Ordinal);
}
