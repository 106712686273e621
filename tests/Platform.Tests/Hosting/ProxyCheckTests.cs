using Actors.Platform.Tests.Auth;

namespace Actors.Platform.Tests.Hosting;

/// <summary>Tests how the console's proxy check is evaluated, and what reaches the status page.</summary>
public sealed class ProxyCheckTests(TallyApi api) : IClassFixture<TallyApi>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("http://public.example", "X-Forwarded-For X-Forwarded-Host", "not a known proxy", "replaces")]
    [InlineData("https://localhost", "X-Forwarded-For X-Forwarded-Proto", "not a known proxy", "are missing")]
    [InlineData("https://localhost", "X-Forwarded-For", "missing: X-Forwarded-Proto.", "replaces")]
    [InlineData("http://localhost:8080", "", "replaces the public host name", "not a known proxy")]
    public async Task Check_BehindAFaultyProxy_NamesTheCause(string origin, string headers, string cause, string other)
    {
        var findings = await CheckAsync(await SessionTests.SignInAsync(api), origin, headers);

        Assert.Contains($"name http://localhost instead of {origin}", findings, StringComparison.Ordinal);
        Assert.Contains(cause, findings, StringComparison.Ordinal);
        Assert.DoesNotContain(other, findings, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Status_ShowsOnlyAnAdministratorsCheck_AndADirectVisitDoesNotClearIt()
    {
        using var admin = api.CreateClientWithToken();
        var cookie = await SessionTests.SignInAsync(api);
        using var staff = await api.CreateClientWithScopesAsync("console.read");

        await CheckAsync("actors-session=unknown", "https://planted.example");
        var shownToStaff = await CheckAsync(await SessionTests.SignInAsync(api, staff), "https://planted.example");
        Assert.Contains("planted.example", shownToStaff, StringComparison.Ordinal);
        await CheckAsync(cookie, "https://broken.example");
        Assert.Equal("[]", await CheckAsync(cookie, "http://localhost"));

        var status = await admin.GetStringAsync("/api/status".ToUri(), Cancellation);
        Assert.Contains("broken.example", status, StringComparison.Ordinal);
        Assert.DoesNotContain("planted.example", status, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Status_AfterAPassedCheckAtTheSameAddress_IsCleared()
    {
        using var admin = api.CreateClientWithToken();
        var cookie = await SessionTests.SignInAsync(api);
        await CheckAsync(cookie, "http://localhost", "X-Real-IP");
        var before = await admin.GetFromJsonAsync<JsonElement>("/api/status", Cancellation);

        await CheckAsync(cookie, "http://localhost");

        var after = await admin.GetFromJsonAsync<JsonElement>("/api/status", Cancellation);
        Assert.Contains(before.GetProperty("findings").EnumerateArray(), IsAboutLocalhost);
        Assert.DoesNotContain(after.GetProperty("findings").EnumerateArray(), IsAboutLocalhost);

        static bool IsAboutLocalhost(JsonElement finding) =>
            finding.TryGetProperty("detail", out var detail) && detail.GetString() == "http://localhost";
    }

    private async Task<string> CheckAsync(string cookie, string origin, string headers = "")
    {
        using var client = api.CreateDefaultClient();
        client.DefaultRequestHeaders.Add("Cookie", cookie);
        foreach (var header in headers.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            client.DefaultRequestHeaders.Add(header, "ignored");
        }

        using var response = await client.PostAsJsonAsync(
            "/console/proxy-check?language=en",
            new { origin },
            Cancellation
        );
        return await response.Content.ReadAsStringAsync(Cancellation);
    }
}
