using System.Security.Claims;
using Actors.Api.Auth;

namespace Actors.Platform.Tests.Auth;

public sealed class RoleAssignmentTests
{
    private static readonly DateTimeOffset s_now = new(2027, 6, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly AccessCatalog s_access = new(TallyScopes.Access);

    [Fact]
    public void GetScopes_AtTheExpiry_DropsOnlyThatRole()
    {
        RoleAssignment[] roles = [new("desk", ["gala", "fair"], s_now), new("auditor", [], ExpiresAt: null)];

        Assert.Equal(
            "tally.desk@gala tally.desk@fair audit.read",
            string.Join(' ', s_access.GetScopes(roles, s_now.AddTicks(-1)))
        );
        Assert.Equal("audit.read", Assert.Single(s_access.GetScopes(roles, s_now)));
    }

    [Theory]
    [InlineData("admin")]
    [InlineData("unknown")]
    public void GetScopes_LimitedRoleThatCannotBeLimited_GrantsNothing(string role) =>
        Assert.Empty(s_access.GetScopes([new RoleAssignment(role, ["gala"], ExpiresAt: null)], s_now));

    [Fact]
    public void HasScope_LimitedScope_AppliesOnlyToItsCampaign()
    {
        var caller = new Caller("id", "Ada", ["tally.read@gala", "tally.admin@admin"]);

        Assert.True(caller.HasScope(TallyScopes.Read, "gala"));
        Assert.True(caller.HasScopeForAnyCampaign(TallyScopes.Read));
        Assert.False(caller.HasScope(TallyScopes.Read));
        Assert.False(caller.HasScope(TallyScopes.Read, "gala-2"));
        Assert.False(caller.HasScope(TallyScopes.Write, "gala"));
        Assert.False(caller.ForCampaign(Scopes.Admin, "admin").HasScope(Scopes.Admin));
        Assert.False(caller.ForCampaign(TallyScopes.Admin, "admin").HasScope(Scopes.Admin));
    }

    [Fact]
    public void OidcRoles_WithACampaign_GrantLimitedScopes()
    {
        var options = new OidcOptions { Roles = ["stewards=desk@gala", "stewards=tally.read@fair"] };
        var user = new ClaimsPrincipal(new ClaimsIdentity([new Claim("roles", "stewards")]));

        Assert.Empty(options.ValidateRoles(s_access));
        Assert.Equal("tally.desk@gala tally.read@fair", string.Join(' ', options.GetGrantedScopes(user, s_access)));
    }

    [Theory]
    [InlineData("it=admin@gala")]
    [InlineData("it=desk@")]
    [InlineData("it=desk@gala admin")]
    public void OidcRoles_WithAnInvalidLimit_AreRejected(string mapping) =>
        Assert.Single(new OidcOptions { Roles = [mapping] }.ValidateRoles(s_access));
}
