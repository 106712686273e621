using Actors.Api.Hosting;
using Microsoft.AspNetCore.Routing;

namespace Actors.Platform.Tests.Operations;

public sealed class ModuleTests(ApiFactory api) : IClassFixture<ApiFactory>
{
    /// <summary>The paths that stay available with every module switched off, with everything below them.</summary>
    private const string CorePaths = """
        /_blazor /_framework /brand /ca /ca.crt /healthz /openapi /orleans /privacy /readyz
        /api/audit /api/organisation /api/privacy /api/sessions /api/settings/secrets /api/settings/tests/mail
        /api/sample-data /api/staff /api/status /api/tokens /api/reports /api/reports.xlsx /console/reports
        /api/webhooks /console/account /console/audit /console/forgot-password /console/invitation /console/link
        /console/oidc /console/personal-data /console/reset /console/retention /console/settings /console/setup
        /console/sign-in /console/sign-out /console/status /console/team /console/tokens /console/webhooks
        /console/backups /console/proxy-check /hubs/proxy-check /api/liveness /api/readiness
        """;

    private static readonly string[] s_routeOfEachModule =
    [
        .. ModuleFacts.All.SelectMany(module => module.Switches).Select(row => row.Route),
    ];

    public static TheoryData<string, string, string> Switches =>
        new(ModuleFacts.All.SelectMany(module => module.Switches));

    public static TheoryData<string, string> PageAliases =>
        new(ModuleFacts.All.SelectMany(module => module.PageAliases));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task EveryRoute_BelongsToAModuleOrToTheCore()
    {
        await api.StartAsync();
        var endpoints = api.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>();

        Assert.All(endpoints, endpoint =>
        {
            var path = "/" + endpoint.RoutePattern.RawText!.Trim('/');
            var hasModule = endpoint.Metadata.GetMetadata<RequiredModule>() is not null;
            Assert.True(hasModule != IsCore(path), $"{path} must be either in a module or in {nameof(CorePaths)}.");
        });
    }

    [Theory]
    [MemberData(nameof(Switches))]
    public async Task SwitchOff_Module_HidesItsRoutesUntilItIsSwitchedOn(string name, string route, string page)
    {
        using var admin = api.CreateClientWithToken();

        await SwitchAsync(admin, name, isEnabled: false);

        Assert.Equal(HttpStatusCode.NotFound, await GetStatusAsync(admin, route));
        Assert.Equal(HttpStatusCode.NotFound, await GetStatusAsync(admin, page));
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(admin, "/api/privacy/retention"));

        await SwitchAsync(admin, name, isEnabled: true);

        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(admin, route));
    }

    [Fact]
    public async Task SwitchOff_Module_RemovesOnlyItsRoutesFromTheOpenApiDocument()
    {
        using var admin = api.CreateClientWithToken();
        await SwitchAsync(admin, TallyingProduct.Module.Name, isEnabled: false);

        var documented = await ListDocumentedPathsAsync(admin);
        await SwitchAsync(admin, TallyingProduct.Module.Name, isEnabled: true);

        Assert.Equal(s_routeOfEachModule.Except(["/api/campaigns"]), s_routeOfEachModule.Intersect(documented));
    }

    [Fact]
    public async Task SwitchOff_Events_DoesNotTellScannersThatTheirLinkHasEnded()
    {
        using var admin = api.CreateClientWithToken();
        await SwitchAsync(admin, TallyingProduct.Module.Name, isEnabled: false);

        using var response = await admin.GetAsync($"/pointage/snapshot?uuid={Guid.NewGuid()}".ToUri(), Cancellation);
        await SwitchAsync(admin, TallyingProduct.Module.Name, isEnabled: true);

        // A scanner deletes its attendee list only for codes such as reader_unknown.
        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        Assert.Equal("not_found", (string?)(await response.ReadJsonAsync())["err_class"]);
    }

    [Theory]
    [MemberData(nameof(PageAliases))]
    public async Task SwitchOff_Module_HidesEveryAliasOfItsPages(string name, string path)
    {
        using var admin = api.CreateClientWithToken();
        await SwitchAsync(admin, name, isEnabled: false);

        var status = await GetStatusAsync(admin, path);
        await SwitchAsync(admin, name, isEnabled: true);

        Assert.Equal(HttpStatusCode.NotFound, status);
    }

    private static bool IsCore(string path) =>
        path is "/" or "/console" or "/api/settings"
        || CorePaths
            .Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries)
            .Any(core => $"{path}/".StartsWith($"{core}/", StringComparison.Ordinal));

    private static async Task SwitchAsync(HttpClient admin, string name, bool isEnabled)
    {
        var url = $"/api/organisation/modules/{name}".ToUri();
        using var response = await admin.PutAsJsonAsync(url, new { enabled = isEnabled }, Cancellation);
        response.EnsureSuccessStatusCode();
    }

    private static async Task<HttpStatusCode> GetStatusAsync(HttpClient client, string path)
    {
        using var response = await client.GetAsync(path.ToUri(), Cancellation);
        return response.StatusCode;
    }

    private static async Task<IEnumerable<string>> ListDocumentedPathsAsync(HttpClient client)
    {
        var document = await client.GetFromJsonAsync<JsonNode>("/openapi/v1.json".ToUri(), Cancellation);
        return document!["paths"]!.AsObject().Select(path => path.Key);
    }
}
