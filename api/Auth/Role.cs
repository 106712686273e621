namespace Actors.Api.Auth;

/// <summary>A staff role and the scopes that it grants.</summary>
/// <param name="Name">The name that is used in the Oidc:Roles setting.</param>
internal sealed record Role(string Name, LocalizableText Description, params string[] GrantedScopes)
{
    public static IReadOnlyList<Role> All { get; } =
    [
        new("tallying", Translatable("Organises events"), Scopes.TallyRead, Scopes.TallyWrite, Scopes.TallyAdmin),
        new(
            "printing",
            Translatable("Looks after printing"),
            Scopes.PrintFileService,
            Scopes.PrintTerminalService,
            Scopes.PrintUserCreate,
            Scopes.PrintUserUpdate,
            Scopes.PrintUserDelete
        ),
        new(
            "meetings",
            Translatable("Arranges meetings"),
            Scopes.MeetingsRead,
            Scopes.MeetingsWrite,
            Scopes.MeetingsManage
        ),
        new(
            "notifications",
            Translatable("Sends notifications"),
            Scopes.PushSend,
            Scopes.PushManage,
            Scopes.ConsoleRead
        ),
        new(
            "permits",
            Translatable("Handles work permits"),
            Scopes.PermitsRead,
            Scopes.PermitsWrite,
            Scopes.PermitsAdmin
        ),
        new("auditor", Translatable("Reads the security log"), Scopes.AuditRead),
        new("admin", Translatable("Administers everything"), Scopes.Admin),
    ];
}
