namespace Actors.Api.Auth;

/// <summary>The scopes that a token can have. Any other scope is rejected when a token is created.</summary>
internal static class Scopes
{
    /// <summary>Grants every scope, and allows managing tokens.</summary>
    public const string Admin = "admin";
    public const string AuditRead = "audit.read";
    public const string ConsoleRead = "console.read";
    public const string PrivacyManage = "privacy.manage";

    public static IReadOnlyList<string> All { get; } =
    [
        Admin,
        AuditRead,
        TallyScopes.Admin,
        TallyScopes.Read,
        TallyScopes.Write,
        TallyScopes.Desk,
        ConsoleRead,
        PrintScopes.UserCreate,
        PrintScopes.UserUpdate,
        PrintScopes.UserDelete,
        PrintScopes.TerminalService,
        PrintScopes.QrTaskGet,
        PrintScopes.FileSend,
        PrintScopes.FileService,
        MeetingScopes.Read,
        MeetingScopes.Write,
        MeetingScopes.Manage,
        PushScopes.User,
        PushScopes.Send,
        PushScopes.Manage,
        PermitScopes.Read,
        PermitScopes.Write,
        PermitScopes.Admin,
        PrivacyManage,
    ];

    public static bool IsKnown(string scope) => All.Contains(scope, StringComparer.Ordinal);
}
