using System.Collections.Concurrent;
using Actors.Api.Printing;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.SignalR;
using Route = Actors.ApiKit.Route;

namespace Actors.Platform.Tests.Auth;

/// <summary>
/// Checks the authorization of every route and hub method for every kind of caller. Routes and hub methods are
/// discovered at run time, so adding one without a row in <see cref="AccessRuleTable"/> fails the tests.
/// </summary>
[Slow]
public sealed class AccessTests(AccessTests.ApiWithoutRateLimits api) : IClassFixture<AccessTests.ApiWithoutRateLimits>
{
    /// <summary>
    /// The access rules of the platform's routes. On console pages, the caller is signed in with their token.
    /// <list type="bullet">
    /// <item><c>anyone</c>: no credential, or only a credential in the path, such as a PIN.</item>
    /// <item><c>token</c>: any API token.</item>
    /// <item><c>account</c>: only the session of a staff account. <see cref="AccountTests"/> covers those.</item>
    /// <item><c>user</c>: a user token.</item>
    /// <item><c>reader</c>: any reader link. It gives access only to its own campaign.</item>
    /// <item><c>own reader</c>: a reader link of the campaign in the path.</item>
    /// <item>Otherwise, scopes. Any one is enough unless they are joined by +. <c>admin</c> grants them all.</item>
    /// </list>
    /// A caller who is limited to a campaign must be admitted if the path names that campaign, and refused otherwise.
    /// Declare an exception with a suffix: <c>@any</c> for a list that shows only the caller's campaigns, or
    /// <c>@all</c> for a route that needs the scope for all campaigns although its path names one.
    /// </summary>
    private const string PlatformRules = """
        anyone                    GET    /
        token                     GET    /_framework/opaque-redirect
        audit.read                GET    /api/audit
        privacy.manage            GET    /api/privacy/erasures
        privacy.manage            POST   /api/privacy/erasures
        privacy.manage            POST   /api/privacy/erasures/status
        privacy.manage            POST   /api/privacy/export
        privacy.manage            POST   /api/privacy/export.html
        admin                     GET    /api/privacy/retention
        admin                     PUT    /api/privacy/retention
        privacy.manage            POST   /api/privacy/search
        reports.read              GET    /api/reports
        reports.read              GET    /api/reports.xlsx
        admin                     GET    /api/sessions/
        admin                     DELETE /api/sessions/{id}
        admin                     DELETE /api/organisation/logo
        admin                     PUT    /api/organisation/logo
        admin                     DELETE /api/organisation/mail-server
        admin                     GET    /api/organisation/mail-server
        admin                     PUT    /api/organisation/mail-server
        admin                     POST   /api/organisation/mail-server/resume
        admin                     GET    /api/organisation/modules
        admin                     PUT    /api/organisation/modules/{name}
        admin                     DELETE /api/sample-data
        admin                     GET    /api/sample-data
        admin                     PUT    /api/sample-data
        admin                     GET    /api/organisation/profile
        admin                     PUT    /api/organisation/profile
        admin                     DELETE /api/organisation/public-address
        admin                     GET    /api/organisation/public-address
        admin                     PUT    /api/organisation/public-address
        admin                     GET    /api/settings/
        admin                     GET    /api/settings/secrets
        admin                     POST   /api/settings/tests/mail
        admin                     GET    /api/staff/
        admin                     POST   /api/staff/
        admin                     DELETE /api/staff/{accountId}
        admin                     GET    /api/staff/{accountId}
        admin                     POST   /api/staff/{accountId}/deactivate
        admin                     POST   /api/staff/{accountId}/link
        admin                     POST   /api/staff/{accountId}/reactivate
        admin                     PUT    /api/staff/{accountId}/roles
        console.read              GET    /api/status/
        admin                     POST   /api/status/backup
        admin                     POST   /api/status/confirm-date
        console.read              GET    /api/status/history
        admin                     POST   /api/status/losses/{id}/confirm
        admin                     DELETE /api/status/processes/{name}
        admin                     GET    /api/tokens/
        admin                     POST   /api/tokens/
        admin                     DELETE /api/tokens/{id}
        admin                     GET    /api/tokens/{id}
        admin                     GET    /api/webhooks/
        admin                     POST   /api/webhooks/
        admin                     DELETE /api/webhooks/{id}/
        admin                     GET    /api/webhooks/{id}/
        admin                     PUT    /api/webhooks/{id}/
        admin                     GET    /api/webhooks/{id}/deliveries
        admin                     POST   /api/webhooks/{id}/deliveries/{eventId}/resend
        admin                     POST   /api/webhooks/{id}/deliveries/{eventId}/skip
        admin                     POST   /api/webhooks/{id}/disable
        admin                     POST   /api/webhooks/{id}/enable
        admin                     POST   /api/webhooks/{id}/secret
        admin                     POST   /api/webhooks/{id}/test
        anyone                    GET    /brand/apple-touch-icon.png
        anyone                    GET    /brand/icon-192.png
        anyone                    GET    /brand/icon-512.png
        anyone                    GET    /brand/logo.png
        anyone                    GET    /brand/maskable-512.png
        anyone                    GET    /brand/organisation.json
        anyone                    GET    /brand/theme.css
        token                     GET    /console
        token                     GET    /console/account
        account                   POST   /console/account/passkeys
        account                   POST   /console/account/passkeys/challenge
        account                   POST   /console/account/password
        audit.read                GET    /console/audit
        reports.read              GET    /console/reports
        admin                     GET    /console/backups
        admin                     GET    /console/backups/{name}
        admin                     POST   /console/backups/{name}
        anyone                    GET    /console/forgot-password
        anyone                    POST   /console/forgot-password
        anyone                    GET    /console/invitation
        anyone                    POST   /console/link
        anyone                    POST   /console/link/check
        anyone                    GET    /console/oidc
        anyone                    POST   /console/oidc/backchannel-logout
        privacy.manage            GET    /console/personal-data
        token                     POST   /console/proxy-check
        admin                     POST   /console/proxy-check/upload
        anyone                    GET    /console/reset
        admin                     GET    /console/retention
        admin                     GET    /console/settings
        admin                     GET    /console/settings/address
        admin                     GET    /console/settings/configuration
        admin                     GET    /console/settings/email
        admin                     GET    /console/settings/modules
        admin                     GET    /console/settings/secrets
        admin                     GET    /console/settings/tests
        anyone                    GET    /console/setup
        anyone                    POST   /console/setup
        anyone                    GET    /console/sign-in
        anyone                    POST   /console/sign-in
        anyone                    POST   /console/sign-in/passkey
        anyone                    POST   /console/sign-in/passkey/challenge
        anyone                    POST   /console/sign-in/password
        anyone                    POST   /console/sign-out
        console.read              GET    /console/status
        admin                     GET    /console/team
        admin                     GET    /console/tokens
        admin                     GET    /console/webhooks
        admin                     GET    /console/webhooks/{id}
        anyone                    GET    /healthz
        anyone                    GET    /openapi/{documentName}.json
        admin                     GET    /orleans/{**path}
        anyone                    GET    /readyz
        anyone                    GET    /privacy
        """;

    private static readonly HttpStatusCode[] s_deniedStatuses = [HttpStatusCode.Unauthorized, HttpStatusCode.Forbidden];

    /// <summary>The rows of the platform and of every module.</summary>
    internal static string AccessRuleTable =>
        string.Join(
            '\n',
            ModuleFacts.All.Select(module => module.AccessRules).Where(rules => rules is not "").Prepend(PlatformRules)
        );

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task EveryRoute_ForEveryCaller_EnforcesItsAccessRule()
    {
        using var campaign = await api.NewCampaignAsync();
        var callers = await CreateCallersAsync(campaign);
        var rules = ParseAccessRules(row => row.Method != "HUB");
        var routes = Routes.GetAll(api);
        AssertTableMatches([.. routes.Select(route => route.ToString())], [.. rules.Keys]);

        var callersByRule = new Dictionary<string, IReadOnlyList<Caller>>(StringComparer.Ordinal);
        foreach (var rule in rules.Values.Distinct(StringComparer.Ordinal))
        {
            callersByRule[rule] = await CombineUnrelatedScopesAsync(callers, rule);
        }

        var violations = new ConcurrentQueue<string>();
        var certificate = await campaign.NewCertificateAsync();
        var (code, _) = await campaign.GetShortCodeAndQrUrlAsync(certificate);
        using var client = api.CreateClient(new() { AllowAutoRedirect = false, HandleCookies = false });
        foreach (var route in routes)
        {
            var rule = rules[route.ToString()];
            var byAccess = callersByRule[rule].ToLookup(caller => caller.IsAllowedBy(rule, NamesCampaign(route)));

            // Each denial waits for its audit record. Concurrent denials share one commit.
            await Task.WhenAll(byAccess[false].Select(caller => CheckAsync(route, rule, caller, isAllowed: false)));
            foreach (var caller in byAccess[true])
            {
                await CheckAsync(route, rule, caller, isAllowed: true);
            }
        }

        Assert.True(violations.IsEmpty, string.Join('\n', violations));

        async Task CheckAsync(Route route, string rule, Caller caller, bool isAllowed)
        {
            var status = await GetResponseStatusAsync(client, route, caller, (campaign.Slug, certificate, code));
            // Reader routes deny access with 404, so that the response does not reveal which reader UUIDs exist.
            var isRefused =
                s_deniedStatuses.Contains(status)
                || (rule.EndsWith("reader", StringComparison.Ordinal) && status == HttpStatusCode.NotFound);
            if (isRefused == isAllowed || status >= HttpStatusCode.InternalServerError)
            {
                violations.Enqueue($"{route} ({rule}) returned {(int)status} to {caller.Name}");
            }
        }
    }

    [Fact]
    public async Task EveryHubMethod_ForEveryCaller_EnforcesItsAccessRule()
    {
        using var campaign = await api.NewCampaignAsync();
        var callers = await CreateCallersAsync(campaign);
        var rules = ParseAccessRules(row => row.Method == "HUB");
        var hubs = api
            .Services.GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            .Where(endpoint =>
                endpoint.Metadata.GetMetadata<HubMetadata>() is not null
                && endpoint.Metadata.GetMetadata<NegotiateMetadata>() is null
            )
            .Select(endpoint =>
                (Path: endpoint.RoutePattern.RawText!, endpoint.Metadata.GetMetadata<HubMetadata>()!.HubType)
            )
            .Where(hub => hub.Path != "/_blazor")
            .ToList();
        var methods = hubs.SelectMany(hub => GetHubMethodNames(hub.HubType));
        AssertTableMatches([.. methods.Select(method => $"HUB {method}")], [.. rules.Keys]);

        var violations = new List<string>();
        foreach (var caller in callers)
        {
            // The console's hub accepts any signed-in user, because each page and service checks its own scopes.
            Assert.Equal(
                caller.IsAllowedBy("token"),
                await SessionTests.CanConnectToConsoleHubAsync(api, caller.Cookie)
            );
        }

        foreach (var (path, hub) in hubs)
        {
            foreach (var caller in callers)
            {
                var isAllowed = await CanCallHubAsync(path, caller);
                violations.AddRange(
                    GetHubMethodNames(hub)
                        .Where(method => isAllowed != caller.IsAllowedBy(rules["HUB " + method]))
                        .Select(method => $"{method} was {(isAllowed ? "open" : "closed")} to {caller.Name}")
                );
            }
        }

        Assert.True(violations.Count == 0, string.Join('\n', violations));
    }

    private static void AssertTableMatches(string[] endpoints, string[] rows)
    {
        const string Table = $"the module's {nameof(ModuleFacts.AccessRules)} or {nameof(PlatformRules)}";
        var missing = endpoints
            .Except(rows)
            .Select(endpoint => $"Add the row '<rule> {endpoint}' to {Table}, whose comment lists the access rules.");
        var obsolete = rows.Except(endpoints).Select(row => $"Remove '{row}' from {Table}: it is no longer mapped.");
        string[] problems = [.. missing, .. obsolete];
        Assert.True(problems.Length == 0, string.Join('\n', problems));
    }

    private static Dictionary<string, string> ParseAccessRules(Func<Route, bool> isWanted) =>
        AccessRuleTable
            .Split('\n')
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
            .Select(words => (Rule: string.Join(' ', words[..^2]), Row: words[^2..]))
            .Where(row => isWanted(new Route(row.Row[0], row.Row[1])))
            .ToDictionary(row => string.Join(' ', row.Row), row => row.Rule, StringComparer.Ordinal);

    private static bool NamesCampaign(Route route) =>
        route.Pattern.Contains("{slug}", StringComparison.Ordinal)
        || route.Pattern.Contains("{campaign}", StringComparison.Ordinal);

    private static IEnumerable<string> GetHubMethodNames(Type hub) =>
        hub.GetMethods()
            .Where(method => method.DeclaringType == hub && method.GetBaseDefinition().DeclaringType == hub)
            .Select(method => $"{hub.Name}.{method.Name}");

    private static async Task<HttpStatusCode> GetResponseStatusAsync(
        HttpClient client,
        Route route,
        Caller caller,
        (string Campaign, string Certificate, string Code) known
    )
    {
        var reader = caller.Reader ?? Guid.NewGuid().ToString();
        var isReaderRoute =
            route.Pattern.Contains("reader/{uuid}", StringComparison.Ordinal)
            && !route.Pattern.Contains("get-", StringComparison.Ordinal)
            && !route.Pattern.Contains("save-", StringComparison.Ordinal);
        var path = route.FillParameters(name =>
            name switch
            {
                "campaign" or "slug" => known.Campaign,
                "code" when route.Pattern.StartsWith("/pointage", StringComparison.Ordinal) => known.Code,
                "reader" => reader,
                "uuid" when isReaderRoute => reader,
                "uuid" or "certificateId" or "guid" => Guid.NewGuid().ToString(),
                _ => "1",
            }
        );
        using var request = new HttpRequestMessage(
            new HttpMethod(route.Method),
            route.IsForReaders ? $"{path}?uuid={reader}&certificate={known.Certificate}" : path
        );
        request.Headers.Authorization = caller.Token is null
            ? null
            : new AuthenticationHeaderValue("Bearer", caller.Token);
        if (
            (
                route.Method is "GET"
                || path.StartsWith("/console/proxy-check", StringComparison.Ordinal)
                || path.StartsWith("/console/backups", StringComparison.Ordinal)
            )
            && (
                path.StartsWith("/console", StringComparison.Ordinal)
                || path.StartsWith("/_framework", StringComparison.Ordinal)
            )
        )
        {
            request.Headers.Add("Cookie", caller.Cookie ?? "none=");
        }

        request.Content = route.Method is "GET" ? null : new StringContent("{}", Encoding.UTF8, "application/json");
        using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Cancellation);
        return response.StatusCode;
    }

    /// <summary>
    /// Returns whether the hub accepts calls from the caller. The check calls a method that does not exist. An "unknown
    /// method" error shows that the call passed authorization.
    /// </summary>
    private async Task<bool> CanCallHubAsync(string path, Caller caller)
    {
        try
        {
            await using var hub = await HubClient.ConnectAsync(
                new Uri($"http://localhost{path}?reader={caller.Reader}&access_token={caller.Token}"),
                Cancellation,
                api.Server.CreateWebSocketClient().ConnectAsync
            );
            return await AcceptsCallsAsync(hub);
        }
        catch (InvalidOperationException refused)
            when (refused.Message.Contains("status code: 4", StringComparison.Ordinal))
        {
            // TestServer throws this when the WebSocket upgrade is rejected.
            return false;
        }
    }

    private static async Task<bool> AcceptsCallsAsync(HubClient hub)
    {
        try
        {
            await hub.InvokeAsync("NoSuchMethod", Cancellation);
            return true;
        }
        catch (HubException response) when (!response.Message.Contains("closed", StringComparison.Ordinal))
        {
            return true;
        }
        catch (Exception closed) when (closed is HubException or InvalidOperationException)
        {
            await hub.Events.Completion.WaitAsync(TimeSpan.FromMinutes(1), Cancellation);
            Assert.Matches("^[a-z_]+: ", hub.CloseReason);
            Assert.DoesNotMatch("^(internal|unavailable): ", hub.CloseReason);
            return false;
        }
    }

    private async Task<IReadOnlyList<Caller>> CreateCallersAsync(TallyCampaign campaign)
    {
        using var other = await api.NewCampaignAsync();
        using var minted = await campaign.StaffClient.PostAsync(
            "/api/users/ada/tokens".ToUri(),
            content: null,
            Cancellation
        );
        var user = (string)(await minted.ReadJsonAsync())["token"]!;
        var callers = new List<Caller>
        {
            new("a stranger"),
            new("a reader's link", Reader: await campaign.NewReaderAsync()),
            new("another campaign's reader", Reader: await other.NewReaderAsync(), IsFromAnotherCampaign: true),
            new("a citizen", user, HasUserToken: true),
        };
        foreach (var scope in ApiModules.Access.AllScopes)
        {
            using var client = await api.CreateClientWithScopesAsync(scope);
            var token = client.DefaultRequestHeaders.Authorization!.Parameter;
            var session = await SessionTests.SignInAsync(api, client);
            callers.Add(new Caller(scope, token, Cookie: session) { GlobalScopes = [scope] });
        }

        foreach (var role in ApiModules.Access.Roles.Where(role => ApiModules.Access.CanBeLimited(role)))
        {
            callers.Add(await CreateLimitedCallerAsync(role, campaign.Slug, isFromAnotherCampaign: false));
            callers.Add(await CreateLimitedCallerAsync(role, other.Slug, isFromAnotherCampaign: true));
        }

        using var revoked = await api.CreateClientWithScopesAsync("admin");
        var cookie = await SessionTests.SignInAsync(api, revoked);
        using var self = await revoked.GetAsync("/auth/me".ToUri(), Cancellation);
        using var ended = await revoked.DeleteAsync(
            $"/api/tokens/{(string)(await self.ReadJsonAsync())["id"]!}".ToUri(),
            Cancellation
        );
        Assert.Equal(HttpStatusCode.NoContent, ended.StatusCode);
        return
        [
            .. callers,
            new Caller("a revoked token", revoked.DefaultRequestHeaders.Authorization!.Parameter, Cookie: cookie),
        ];
    }

    /// <summary>
    /// Replaces the callers whose scope the rule does not name with one caller who has all those scopes. A scope only
    /// adds rights, so a route that refuses this caller refuses each of them.
    /// </summary>
    private async Task<IReadOnlyList<Caller>> CombineUnrelatedScopesAsync(IReadOnlyList<Caller> callers, string rule)
    {
        // The terminals' scope stays separate, because some routes treat a token that has it as a terminal.
        string[] separate = [Api.Auth.Scopes.Admin, PrintScopes.QrTaskGet, .. rule.Split(' ', '+', '@')];
        var unrelated = ApiModules.Access.AllScopes.Except(separate, StringComparer.Ordinal).ToArray();
        using var client = await api.CreateClientWithScopesAsync(unrelated);
        var token = client.DefaultRequestHeaders.Authorization!.Parameter;
        var cookie = await SessionTests.SignInAsync(api, client);
        var combined = new Caller("the unrelated scopes", token, Cookie: cookie) { GlobalScopes = unrelated };
        return [.. callers.Where(caller => !caller.GlobalScopes.Intersect(unrelated).Any()), combined];
    }

    private async Task<Caller> CreateLimitedCallerAsync(Api.Auth.Role role, string campaign, bool isFromAnotherCampaign)
    {
        using var client = await api.CreateLimitedClientAsync(campaign, role.GrantedScopes);
        return new Caller(
            $"the role {role.Name} of {(isFromAnotherCampaign ? "another" : "this")} campaign",
            client.DefaultRequestHeaders.Authorization!.Parameter,
            IsFromAnotherCampaign: isFromAnotherCampaign,
            Cookie: await SessionTests.SignInAsync(api, client)
        )
        {
            LimitedScopes = role.GrantedScopes,
        };
    }

    /// <summary>An API with no limit on failed authentication attempts.</summary>
    public sealed class ApiWithoutRateLimits : TallyApi
    {
        public ApiWithoutRateLimits()
        {
            Settings["Limits:Misses"] = "1000000";
            foreach (var (name, value) in ModuleFacts.All.SelectMany(module => module.AccessSettings))
            {
                Settings[name] = value;
            }
        }
    }

    private sealed record Caller(
        string Name,
        string? Token = null,
        string? Reader = null,
        bool IsFromAnotherCampaign = false,
        bool HasUserToken = false,
        string? Cookie = null
    )
    {
        /// <summary>The scopes that the caller has without a limit to a campaign.</summary>
        public string[] GlobalScopes { get; init; } = [];

        /// <summary>The scopes that the caller has for one campaign only.</summary>
        public string[] LimitedScopes { get; init; } = [];

        public bool IsAllowedBy(string rule, bool namesCampaign = false) =>
            rule switch
            {
                "anyone" => true,
                "token" => GlobalScopes.Length > 0 || LimitedScopes.Length > 0,
                "account" => false,
                "user" => HasUserToken,
                "reader" => Reader is not null,
                "own reader" => Reader is not null && !IsFromAnotherCampaign,
                _ => GlobalScopes.Contains("admin") || HasScopes(rule, namesCampaign),
            };

        private bool HasScopes(string rule, bool namesCampaign)
        {
            var parts = rule.Split('@');
            var acceptsLimited = parts switch
            {
                [_] => namesCampaign && !IsFromAnotherCampaign,
                [_, "any"] => true,
                [_, "all"] => false,
                _ => throw new ArgumentException($"The rule '{rule}' has an unknown suffix.", nameof(rule)),
            };
            return parts[0].Split('+').All(needed => needed.Split(' ').Any(IsHeld));

            bool IsHeld(string scope) =>
                GlobalScopes.Contains(scope) || (acceptsLimited && LimitedScopes.Contains(scope));
        }
    }
}
