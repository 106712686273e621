using Actors.Privacy;

namespace Actors.Api.Auth;

/// <summary>A staff role and the scopes that it grants.</summary>
/// <param name="Name">The name that is used in the Oidc:Roles setting.</param>
internal sealed record Role(string Name, params string[] GrantedScopes)
{
    public static IReadOnlyList<Role> All { get; } =
    [
        new("tallying", Scopes.TallyRead, Scopes.TallyWrite, Scopes.TallyAdmin),
        new("desk", Scopes.TallyDesk),
        new(
            "printing",
            Scopes.PrintFileService,
            Scopes.PrintTerminalService,
            Scopes.PrintUserCreate,
            Scopes.PrintUserUpdate,
            Scopes.PrintUserDelete
        ),
        new("meetings", Scopes.MeetingsRead, Scopes.MeetingsWrite, Scopes.MeetingsManage),
        new("notifications", Scopes.PushSend, Scopes.PushManage, Scopes.ConsoleRead),
        new("permits", Scopes.PermitsRead, Scopes.PermitsWrite, Scopes.PermitsAdmin),
        new("privacy", Scopes.PrivacyManage),
        new("auditor", Scopes.AuditRead),
        new("admin", Scopes.Admin),
    ];

    public LocalizableText Description => RoleTexts.Describe(Name);

    /// <summary>Whether the role can be limited to certain campaigns.</summary>
    public bool CanBeLimited => Array.TrueForAll(GrantedScopes, CampaignScopes.CanBeLimited);

    public static Role? Find(string name) => All.FirstOrDefault(role => role.Name == name);
}
