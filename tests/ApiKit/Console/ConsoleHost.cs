using System.Security.Claims;
using Actors.Api.Auth;
using Actors.Api.StaffConsole;
using Actors.Api.StaffConsole.Shell;
using Bunit;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Http;
using ConsoleRoutes = Actors.Api.StaffConsole.Shell.Routes;
using TestContext = Xunit.TestContext;

namespace Actors.ApiKit;

/// <summary>
/// The API fixture that all console tests share. The tests run one at a time in any order, so each test must give
/// unique names to the items that it creates.
/// </summary>
public sealed class ConsoleHost : IAsyncLifetime
{
    internal const string MailPassword = "planted-password";

    private readonly ApiFactory _api = new()
    {
        Settings =
        {
            // Emails are queued but never sent.
            ["Mail:Enabled"] = "false",
            ["Mail:Host"] = "mail.example.org",
            ["Mail:From"] = "desk@example.org",
            ["Mail:User"] = "desk",
            ["Mail:Password"] = MailPassword,
            ["Webhooks:InternalHosts"] = "127.0.0.1",
        },
    };

    private ClaimsPrincipal _adminUser = null!;
    private Task<SampleData>? _sampleData;

    /// <summary>Calls the HTTP API as the administrator.</summary>
    internal HttpClient AdminClient { get; private set; } = null!;

    internal ApiFactory Factory => _api;

    internal IReadOnlyList<ConsoleSetup> Modules { get; } = TestModules.CreateAll<ConsoleSetup>();

    internal ConsoleMenu Menu => _api.Services.GetRequiredService<ConsoleMenu>();

    internal TokenService Tokens => _api.Services.GetRequiredService<TokenService>();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        foreach (var module in Modules)
        {
            await module.StartAsync(_api);
        }

        await _api.StartAsync();
        AdminClient = _api.CreateClientWithToken();
        _adminUser = await SignInAsync(ApiFactory.AdminToken);
    }

    public async ValueTask DisposeAsync()
    {
        await _api.DisposeAsync();
        foreach (var module in Modules)
        {
            await module.StopAsync();
        }
    }

    /// <summary>Opens a page through the console's router and waits until it has loaded.</summary>
    /// <param name="user">
    /// The signed-in user, or null for the administrator. <see cref="SignInWithScopesAsync"/> creates other users.
    /// </param>
    internal Task<ConsolePage> OpenPageAsync(string path, string language = "en", ClaimsPrincipal? user = null) =>
        ConsolePage.OpenAsync<ConsoleRoutes>(_api.Services, user ?? _adminUser, path, routes =>
            routes.Add(x => x.LanguageCode, language).Add(x => x.GeneralLanguageCode, language)
        );

    /// <summary>Renders one component inside the console's layout.</summary>
    internal Task<ConsolePage> RenderAsync<TComponent>(
        Action<ComponentParameterCollectionBuilder<TComponent>> parameters
    )
        where TComponent : IComponent =>
        ConsolePage.OpenAsync<Layout>(_api.Services, _adminUser, "/console", layout =>
            layout.Add(x => x.Body, parameters)
        );

    internal async Task<ClaimsPrincipal> SignInWithScopesAsync(params string[] scopes)
    {
        var created = await PostAsync("/api/tokens", new { name = "Colleague", scopes });
        return await SignInAsync((string)created["token"]!);
    }

    /// <summary>Signs in with the token and returns the user of the resulting session.</summary>
    internal async Task<ClaimsPrincipal> SignInAsync(string token)
    {
        using var browser = _api.CreateClient(new() { AllowAutoRedirect = false });
        using var form = new FormUrlEncodedContent([new("token", token)]);
        using var response = await browser.PostAsync(SessionService.SignInPath.ToUri(), form, Cancellation);

        var http = new DefaultHttpContext { RequestServices = _api.Services };
        http.Request.Scheme = "http";
        http.Request.Host = new HostString("localhost");
        http.Request.Headers.Cookie = Assert.Single(response.Headers.GetValues("Set-Cookie")).Split(';')[0];
        http.SetEndpoint(
            new Endpoint(requestDelegate: null, new EndpointMetadataCollection(new RequiresSession()), "console")
        );
        var user = await _api.Services.GetRequiredService<SessionService>().AuthenticateAsync(http);
        Assert.NotNull(user);
        return user;
    }

    /// <summary>Returns the HTML of the sign-in page for a browser with the given languages.</summary>
    internal async Task<string> GetSignInPageAsync(string acceptLanguage)
    {
        using var browser = _api.CreateClient();
        browser.DefaultRequestHeaders.Add("Accept-Language", acceptLanguage);
        return await browser.GetStringAsync(SessionService.SignInPath.ToUri(), Cancellation);
    }

    internal Task<SampleData> GetSampleDataAsync() => _sampleData ??= SampleData.CreateAsync(this);

    internal Task<JsonNode> GetAsync(string path) => SendAsync(HttpMethod.Get, path, body: null);

    /// <summary>Returns the items of a paged list.</summary>
    internal async Task<List<JsonNode>> ListItemsAsync(string path) =>
        [.. (await GetAsync(path))["items"]!.AsArray().OfType<JsonNode>()];

    internal Task<JsonNode> PostAsync(string path, object body) => SendAsync(HttpMethod.Post, path, body);

    internal Task<JsonNode> PutAsync(string path, object body) => SendAsync(HttpMethod.Put, path, body);

    private async Task<JsonNode> SendAsync(HttpMethod method, string path, object? body)
    {
        using var request = new HttpRequestMessage(method, path);
        request.Content = body is null ? null : JsonContent.Create(body);
        using var response = await AdminClient.SendAsync(request, Cancellation);
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.True(response.IsSuccessStatusCode, $"{method} {path} returned {response.StatusCode}: {text}");
        return text is "" ? new JsonObject() : JsonNode.Parse(text)!;
    }
}
