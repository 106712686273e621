namespace Actors.Api.Auth;

/// <summary>The administrative endpoints for staff accounts.</summary>
internal static class TeamEndpoints
{
    private const string RolesExample = """[{"role":"desk","campaigns":["gala"],"expiresAt":"2099-07-01T00:00:00Z"}]""";

    public static void MapTeamEndpoints(this IEndpointRouteBuilder app)
    {
        var staff = app.MapGroup("/api/staff").RequireScope(Scopes.Admin).WithTags("Staff");
        staff
            .MapGet("", ListAsync)
            .WithName("listStaff")
            .WithAuditAction(PlatformAudit.ViewTeam)
            .WithSummary("Lists the staff accounts. Results can be sorted by 'name' or 'signedInAt'.");
        staff
            .MapPost("", InviteAsync)
            .WithName("inviteStaff")
            .WithAuditAction(PlatformAudit.InviteStaff)
            .WithSummary("Creates an account and its invitation link, which is valid for seven days.")
            .WithExample($$"""{"email":"ada@example.org","name":"Ada Lovelace","roles":{{RolesExample}}}""")
            .Produces<IssuedAccountLink>(StatusCodes.Status201Created)
            .ProducesProblem(StatusCodes.Status409Conflict);
        staff
            .MapGet("{accountId}", GetAsync)
            .WithName("getStaff")
            .WithAuditAction(PlatformAudit.ViewTeam)
            .WithSummary("Returns a staff account.");
        staff
            .MapDelete("{accountId}", DeleteAsync)
            .WithName("deleteStaff")
            .WithAuditAction(PlatformAudit.DeleteAccount)
            .WithSummary("Deactivates an account immediately, and erases it in the background.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status409Conflict);
        staff
            .MapPut("{accountId}/roles", SetRolesAsync)
            .WithName("setStaffRoles")
            .WithAuditAction(PlatformAudit.SetRoles)
            .WithSummary("Replaces the roles of an account. The change applies to its open sessions.")
            .WithExample($$"""{"roles":{{RolesExample}}}""")
            .ProducesProblem(StatusCodes.Status409Conflict);
        staff
            .MapPost("{accountId}/link", IssueLinkAsync)
            .WithName("issueStaffLink")
            .WithAuditAction(PlatformAudit.IssueSignInLink)
            .WithSummary("Issues a new invitation, or a reset link for an active account. Earlier links stop working.")
            .WithExample("""{"sendEmail":false}""")
            .ProducesProblem(StatusCodes.Status409Conflict);
        staff
            .MapPost("{accountId}/deactivate", DeactivateAsync)
            .WithName("deactivateStaff")
            .WithAuditAction(PlatformAudit.DeactivateAccount)
            .WithSummary(
                "Deactivates an account and ends its sessions. The last administrator needs 'force=true', from a "
                    + "caller whose access does not expire."
            )
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status409Conflict);
        staff
            .MapPost("{accountId}/reactivate", ReactivateAsync)
            .WithName("reactivateStaff")
            .WithAuditAction(PlatformAudit.ReactivateAccount)
            .WithSummary("Reactivates an account with its roles, password and passkeys.")
            .Produces(StatusCodes.Status204NoContent);
    }

    private static Task<ListPage<TeamMember>> ListAsync(
        Caller caller,
        [AsParameters] ListQuery query,
        TeamService team,
        CancellationToken cancellationToken
    ) => team.ListAsync(caller, query, cancellationToken);

    private static Task<TeamMember> GetAsync(
        Caller caller,
        string accountId,
        TeamService team,
        CancellationToken cancellationToken
    ) => team.GetAsync(caller, accountId, cancellationToken);

    private static async Task<IResult> InviteAsync(
        Caller caller,
        InviteStaffRequest body,
        TeamService team,
        CancellationToken cancellationToken
    )
    {
        var issued = await team.InviteAsync(caller, body, cancellationToken);
        return Results.Created($"/api/staff/{issued.AccountId}", issued);
    }

    private static Task<TeamMember> SetRolesAsync(
        Caller caller,
        string accountId,
        SetStaffRolesRequest body,
        TeamService team,
        CancellationToken cancellationToken
    ) => team.SetRolesAsync(caller, accountId, body.Roles, cancellationToken);

    private static Task<IssuedAccountLink> IssueLinkAsync(
        Caller caller,
        string accountId,
        IssueAccountLinkRequest body,
        TeamService team,
        CancellationToken cancellationToken
    ) => team.IssueLinkAsync(caller, accountId, body.SendEmail, cancellationToken);

    private static async Task<IResult> DeactivateAsync(
        Caller caller,
        string accountId,
        bool? force,
        TeamService team,
        CancellationToken cancellationToken
    )
    {
        await team.DeactivateAsync(caller, accountId, force ?? false, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> ReactivateAsync(
        Caller caller,
        string accountId,
        TeamService team,
        CancellationToken cancellationToken
    )
    {
        await team.ReactivateAsync(caller, accountId, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> DeleteAsync(
        Caller caller,
        string accountId,
        TeamService team,
        CancellationToken cancellationToken
    )
    {
        await team.DeleteAsync(caller, accountId, cancellationToken);
        return Results.NoContent();
    }
}

/// <summary>A request to invite a staff member.</summary>
/// <param name="Email">The address with which the person signs in.</param>
/// <param name="Name">The person's name: 1 to 100 characters on one line.</param>
/// <param name="Roles">The roles. The list can be empty.</param>
/// <param name="SendEmail">Whether to email the link instead of returning it. Default: false.</param>
public sealed record InviteStaffRequest(
    string Email,
    string Name,
    IReadOnlyList<RoleAssignment> Roles,
    bool SendEmail = false
);

/// <summary>A request to replace the roles of a staff account.</summary>
/// <param name="Roles">The new roles. The list can be empty.</param>
public sealed record SetStaffRolesRequest(IReadOnlyList<RoleAssignment> Roles);

/// <summary>A request for a new invitation or reset link.</summary>
/// <param name="SendEmail">Whether to email the link instead of returning it. Default: false.</param>
public sealed record IssueAccountLinkRequest(bool SendEmail = false);

/// <summary>A one-time link with which a staff member chooses a password.</summary>
/// <param name="AccountId">The ID of the account.</param>
/// <param name="Url">The link, which cannot be retrieved later. Null if it was sent by email.</param>
/// <param name="ExpiresAt">When the link expires.</param>
public sealed record IssuedAccountLink(string AccountId, string? Url, DateTimeOffset ExpiresAt);
