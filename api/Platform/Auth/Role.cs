using Actors.Privacy;

namespace Actors.Api.Auth;

/// <summary>A staff role and the scopes that it grants.</summary>
/// <param name="Name">The name that is used in the Oidc:Roles setting.</param>
internal sealed record Role(string Name, params string[] GrantedScopes)
{
    public static IReadOnlyList<Role> All { get; } =
    [
        new("tallying", TallyScopes.Read, TallyScopes.Write, TallyScopes.Admin),
        new("desk", TallyScopes.Desk),
        new(
            "printing",
            PrintScopes.FileService,
            PrintScopes.TerminalService,
            PrintScopes.UserCreate,
            PrintScopes.UserUpdate,
            PrintScopes.UserDelete
        ),
        new("meetings", MeetingScopes.Read, MeetingScopes.Write, MeetingScopes.Manage),
        new("notifications", PushScopes.Send, PushScopes.Manage, Scopes.ConsoleRead),
        new("permits", PermitScopes.Read, PermitScopes.Write, PermitScopes.Admin),
        new("privacy", Scopes.PrivacyManage),
        new("auditor", Scopes.AuditRead),
        new("admin", Scopes.Admin),
    ];

    public LocalizableText Description => RoleTexts.Describe(Name);

    /// <summary>Whether the role can be limited to certain campaigns.</summary>
    public bool CanBeLimited => Array.TrueForAll(GrantedScopes, CampaignScopes.CanBeLimited);

    public static Role? Find(string name) => All.FirstOrDefault(role => role.Name == name);
}
