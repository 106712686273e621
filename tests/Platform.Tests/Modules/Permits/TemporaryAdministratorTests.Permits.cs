using Actors.Api.Auth;
using Actors.Api.Permits;
using Actors.Api.Problems;

namespace Actors.Platform.Tests.Auth;

public sealed partial class TemporaryAdministratorTests
{
    [Fact]
    public async Task SaveDossierSource_WithAnExpiringRole_IsForbidden()
    {
        var invited = await InviteAsync(_permanent, _expiresAt);
        var caller = new Caller((string)invited["accountId"]!, "Mallory", [Scopes.Admin]);
        var request = new DossierSourceRequest(new DossierMapping(), "http://127.0.0.1:1", 1, "token");
        var sources = api.Services.GetRequiredService<DossierSourceService>();

        var error = await Assert.ThrowsAsync<ProblemException>(() => sources.SaveDossierSourceAsync(caller, request));

        Assert.Equal(Problem.Forbidden, error.Problem);
    }
}
