namespace Actors.Api.Auth;

/// <summary>A staff role and the scopes that it grants.</summary>
/// <param name="Name">The name that is used in the Oidc:Roles setting.</param>
internal sealed record Role(string Name, string English, string French, params string[] Grants)
{
    public static IReadOnlyList<Role> All { get; } =
    [
        new(
            "tallying",
            "Organises events",
            "Organise des événements",
            Scopes.TallyRead,
            Scopes.TallyWrite,
            Scopes.TallyAdmin
        ),
        new(
            "printing",
            "Looks after printing",
            "S’occupe de l’impression",
            Scopes.PrintFileService,
            Scopes.PrintTerminalService,
            Scopes.PrintUserCreate,
            Scopes.PrintUserUpdate,
            Scopes.PrintUserDelete
        ),
        new(
            "meetings",
            "Arranges meetings",
            "Organise des réunions",
            Scopes.MeetingsRead,
            Scopes.MeetingsWrite,
            Scopes.MeetingsManage
        ),
        new(
            "notifications",
            "Sends notifications",
            "Envoie des notifications",
            Scopes.PushSend,
            Scopes.PushManage,
            Scopes.ConsoleRead
        ),
        new(
            "permits",
            "Handles work permits",
            "Traite les permis de travail",
            Scopes.PermitsRead,
            Scopes.PermitsWrite,
            Scopes.PermitsAdmin
        ),
        new("auditor", "Reads the security log", "Lit le journal de sécurité", Scopes.AuditRead),
        new("admin", "Administers everything", "Administre tout", Scopes.Admin),
    ];
}
