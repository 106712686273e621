using System.Reflection;
using System.Runtime.CompilerServices;
using Actors.Api.Auth;
using Actors.Api.Problems;

namespace Actors.Platform.Tests.Auth;

/// <summary>Tests what limited tokens and the desk can see. <see cref="AccessTests"/> covers each route.</summary>
public sealed class CampaignLimitTests(TallyApi api) : IClassFixture<TallyApi>
{
    private static readonly string[] s_coordinator = [TallyScopes.Read, TallyScopes.Write, TallyScopes.Admin];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Lists_ForALimitedToken_ShowOnlyItsCampaign()
    {
        using var own = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();
        using var client = await api.CreateLimitedClientAsync(own.Slug, TallyScopes.Read);

        var list = await GetAsync(client, "/api/campaigns");
        var search = await GetAsync(client, $"/api/campaigns?search={other.Slug}");
        var tokens = (await GetAsync(own.StaffClient, "/api/tokens"))["items"]!.AsArray();

        Assert.Equal((1, own.Slug), ((int)list["total"]!, $"{list["items"]![0]!["slug"]}"));
        Assert.Equal(0, (int)search["total"]!);
        var token = Assert.Single(tokens, item => $"{item!["name"]}" == $"staff of {own.Slug}")!;
        Assert.Equal($"tally.read {own.Slug}", $"{token["scopes"]![0]} {token["campaigns"]![0]}");
    }

    [Fact]
    public async Task RecordOfAnotherCampaign_UnderTheOwnSlug_IsUnknown()
    {
        using var own = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();
        using var client = await api.CreateLimitedClientAsync(own.Slug, s_coordinator);
        var ticket = $"/api/campaigns/{own.Slug}/certificates/{await other.NewCertificateAsync()}";
        var reader = $"/api/campaigns/{own.Slug}/readers/{await other.NewReaderAsync()}";
        string[] reads = [ticket, $"{ticket}/scans", $"{ticket}/admission", reader, $"{reader}/link"];
        string[] writes = [$"{ticket}/check-in", $"{ticket}/revoke", $"{ticket}/replace", $"{reader}/end"];

        foreach (var path in reads)
        {
            using var response = await client.GetAsync(path.ToUri(), Cancellation);
            Assert.Equal((path, HttpStatusCode.NotFound), (path, response.StatusCode));
        }

        foreach (var path in writes)
        {
            Assert.Equal((path, 404), (path, (await PostAsync(client, path, new { })).Status));
        }
    }

    [Fact]
    public async Task Denial_ForAnotherOrAnUnknownCampaign_IsIdenticalAndAudited()
    {
        using var own = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();
        using var client = await api.CreateLimitedClientAsync(own.Slug, s_coordinator);

        var existing = await PostAsync(client, $"/api/campaigns/{other.Slug}/keys", new { });
        var unknown = await PostAsync(client, "/api/campaigns/unknown/keys", new { });

        Assert.Equal((403, 403), (existing.Status, unknown.Status));
        Assert.Equal($"{existing.Body["detail"]}", $"{unknown.Body["detail"]}");
        Assert.Equal(["403", "403"], await ReadAuditOutcomesAsync(own));
    }

    /// <summary>Console pages call the services directly, so each service must check the campaign itself.</summary>
    [Fact]
    public async Task EveryServiceMethod_ForAnotherCampaign_IsDenied()
    {
        var access = new AccessCatalog(TallyScopes.Access);
        var caller = new Caller("id", "Ada", [.. access.Limit(access.LimitableScopes, ["own"])]);
        var methods = typeof(CampaignService)
            .Assembly.GetTypes()
            .Where(type => type.Name.EndsWith("Service", StringComparison.Ordinal))
            .SelectMany(type => type.GetMethods(BindingFlags.Public | BindingFlags.Instance))
            .Where(method => method.GetParameters() is [{ Name: "caller" }, { Name: "slug" or "campaign" }, ..])
            .Where(method => method.GetParameters()[1].ParameterType == typeof(string))
            .ToList();

        Assert.NotEmpty(methods);
        foreach (var method in methods)
        {
            var service = api.Services.GetRequiredService(method.DeclaringType!);
            object?[] arguments = [caller, "other", .. method.GetParameters().Skip(2).Select(CreateArgument)];
            var thrown = await Record.ExceptionAsync(() =>
                (Task)method.Invoke(service, BindingFlags.DoNotWrapExceptions, binder: null, arguments, culture: null)!
            );
            Assert.True(thrown is ProblemException { Problem.Code: "missing_scope" }, $"{method.Name}: {thrown}");
        }
    }

    [Theory]
    [InlineData("admin", null, "scopes")]
    [InlineData("audit.read", null, "scopes")]
    [InlineData("tally.read@gala", null, "scopes")]
    [InlineData("tally.write", "unknown", "campaigns")]
    public async Task CreateToken_ThatCouldEscapeItsLimit_IsRejected(string scope, string? slug, string field)
    {
        using var own = await api.NewCampaignAsync();
        var request = new CreateTokenRequest("wide", [TallyScopes.Read, scope], Campaigns: [slug ?? own.Slug]);

        var (status, body) = await PostAsync(own.StaffClient, "/api/tokens", request);

        Assert.Equal(400, status);
        Assert.NotNull(body["errors"]![field]);
    }

    [Fact]
    public async Task Webhook_LimitedToACampaign_KeepsItsLimitAndHasOnlyTallyEvents()
    {
        using var own = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();
        var admin = own.StaffClient;
        var hook = new Api.Webhooks.WebhookBody("crm", "https://example.org/in", ["tally.conflict"], "it@example.org");
        var mixed = hook with { Events = ["tally.conflict", "print.printed"] };

        var (_, created) = await PostAsync(admin, "/api/webhooks", hook with { Campaigns = [own.Slug] });
        var url = $"/api/webhooks/{created["id"]}".ToUri();
        using var moved = await admin.PutAsJsonAsync(url, hook with { Campaigns = [other.Slug] }, Cancellation);
        using var widened = await admin.PutAsJsonAsync(url, mixed, Cancellation);
        using var renamed = await admin.PutAsJsonAsync(url, hook with { Name = "shop" }, Cancellation);

        Assert.Equal(HttpStatusCode.BadRequest, moved.StatusCode);
        Assert.Equal(HttpStatusCode.BadRequest, widened.StatusCode);
        var saved = await renamed.ReadJsonAsync();
        Assert.Equal($"tally.conflict {own.Slug}", $"{saved["events"]![0]} {saved["campaigns"]![0]}");
    }

    [Fact]
    public async Task Desk_FindsAndChecksIn_ButSeesNoDetailsAndCannotOverride()
    {
        using var own = await api.NewCampaignAsync();
        using var desk = await api.CreateLimitedClientAsync(own.Slug, TallyScopes.Desk);
        var metadata = new { email = "ada@example.org", diet = "kosher" };
        var ticket = await own.NewCertificateAsync(new { data = new { name = "Ada Lovelace" }, metadata });
        var (code, _) = await own.GetShortCodeAndQrUrlAsync(ticket);
        var checkIn = $"/api/campaigns/{own.Slug}/certificates/{ticket}/check-in";

        foreach (var search in new[] { "lovel", "ADA@example.org", code })
        {
            var found = Assert.Single((await SearchAsync(desk, own, search)).Body["items"]!.AsArray())!;
            Assert.Equal($"{ticket} a…@example.org", $"{found["id"]} {found["emailHint"]}");
            Assert.DoesNotContain(code, found.ToJsonString(), StringComparison.Ordinal);
        }

        Assert.Empty((await SearchAsync(desk, own, "kosher")).Body["items"]!.AsArray());
        Assert.Equal("admitted", $"{(await PostAsync(desk, checkIn, new { })).Body["answer"]}");
        Assert.False((bool)(await PostAsync(desk, checkIn, new { })).Body["canOverride"]!);
        Assert.Equal(403, (await PostAsync(desk, checkIn, new StaffScanRequest(Override: ["duplicate"]))).Status);
        Assert.Single(await ReadAuditOutcomesAsync(own), outcome => outcome == "403");
    }

    [Fact]
    public async Task Desk_TryingToEnumerate_IsRejectedCappedAndRateLimited()
    {
        using var own = await api.NewCampaignAsync();
        using var desk = await api.CreateLimitedClientAsync(own.Slug, TallyScopes.Desk);
        await Task.WhenAll(Enumerable.Range(0, 11).Select(_ => own.NewCertificateAsync()));

        foreach (var vague in new[] { "", "a", "a d a", "ad ad", "%%%" })
        {
            Assert.Equal((vague, 400), (vague, (await SearchAsync(desk, own, vague)).Status));
        }

        var (status, page) = await SearchAsync(desk, own, "ada");
        Assert.Equal((10, 11), (page["items"]!.AsArray().Count, (int)page["total"]!));
        for (var count = 1; status == 200 && count < 2 * DeskService.MaxSearches; count++)
        {
            status = (await SearchAsync(desk, own, "ada")).Status;
        }

        Assert.Equal(429, status);
        Assert.Contains("429", await ReadAuditOutcomesAsync(own));
    }

    [Fact]
    public async Task ValidateRoles_InvalidLimitOrExpiry_Throws()
    {
        using var own = await api.NewCampaignAsync();
        var validator = api.Services.GetRequiredService<RoleAssignmentValidator>();
        var valid = new RoleAssignment("desk", [own.Slug], DateTimeOffset.MaxValue);
        RoleAssignment[] invalid =
        [
            valid with
            {
                Role = "unknown",
            },
            valid with
            {
                Role = "admin",
            },
            valid with
            {
                Campaigns = ["unknown"],
            },
            valid with
            {
                Campaigns = null!,
            },
            valid with
            {
                ExpiresAt = DateTimeOffset.UnixEpoch,
            },
        ];
        var outdated = new RoleAssignment("desk", ["deleted"], DateTimeOffset.UnixEpoch);

        await validator.EnsureValidAsync([valid], Cancellation);
        await validator.EnsureValidAsync([outdated], Cancellation, current: [outdated]);
        foreach (var role in invalid)
        {
            await Assert.ThrowsAsync<ProblemException>(() => validator.EnsureValidAsync([role], Cancellation));
        }
    }

    private static object? CreateArgument(ParameterInfo parameter) =>
        parameter.ParameterType switch
        {
            var type when type == typeof(string) => Guid.NewGuid().ToString(),
            var type when type == typeof(IReadOnlyCollection<Guid>) => new[] { Guid.NewGuid() },
            { IsClass: true, IsAbstract: false, IsArray: false } type when !type.IsAssignableTo(typeof(Delegate)) =>
                RuntimeHelpers.GetUninitializedObject(type),
            _ => null,
        };

    private static async Task<JsonNode> GetAsync(HttpClient client, string path) =>
        (await client.GetFromJsonAsync<JsonNode>(path.ToUri(), Cancellation))!;

    private static async Task<(int Status, JsonNode Body)> PostAsync(HttpClient client, string path, object body)
    {
        using var response = await client.PostAsJsonAsync(path.ToUri(), body, Cancellation);
        return ((int)response.StatusCode, await response.ReadJsonAsync());
    }

    private static Task<(int Status, JsonNode Body)> SearchAsync(HttpClient desk, TallyCampaign at, string search) =>
        PostAsync(desk, $"/api/campaigns/{at.Slug}/desk/search", new { search });

    /// <summary>Returns the outcomes that the audit log has for the campaign's limited token.</summary>
    private static async Task<List<string>> ReadAuditOutcomesAsync(TallyCampaign campaign)
    {
        var log = await GetAsync(campaign.StaffClient, "/api/audit?limit=1000");
        return
        [
            .. log["items"]!
                .AsArray()
                .Where(entry => $"{entry!["who"]}".StartsWith($"staff of {campaign.Slug}", StringComparison.Ordinal))
                .Select(entry => $"{entry!["outcome"]}"),
        ];
    }
}
