namespace Actors.Tallying.Tests.Api;

public sealed class PassListTests(SharedApiFactory api)
{
    private static readonly object s_month = new { policy = "unlimited", validFor = new { days = 30 } };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task List_AfterATopUpAnUndoAndAReplacement_HasTheDoorsBalance()
    {
        using var pool = await Pool.OpenAsync(api, TimeProvider.System);
        var card = await pool.IssueAsync("Ada", "card", days: 5);
        await pool.IssueAsync("Bo", "single", days: 5);
        var undone = Guid.NewGuid();
        await pool.PostAsync($"{card}/check-in");
        await pool.PostAsync($"{card}/check-in", new { eventId = undone });
        Assert.Equal(["Ada 5 0", "Bo"], await ListAsync(pool, ""));

        await pool.PostAsync($"{card}/scans/{undone}/undo");
        await pool.Campaign.PutAsync($"{card}/pass/extensions/{Guid.NewGuid()}", new { entries = 5 });
        await pool.RenewAsync(card, days: 90);
        await pool.PostAsync($"{card}/replace");

        Assert.Equal(["Ada 90 6", "Bo"], await ListAsync(pool, ""));
        Assert.Equal(6, (int?)(await pool.Campaign.GetAsync($"{card}/pass"))["entriesLeft"]);
    }

    [Fact]
    public async Task Filter_SelectsByLastDay_InListsExportsAndBulkActions()
    {
        using var pool = await Pool.OpenAsync(api, TimeProvider.System);
        await pool.IssueAsync("Ada", "season", days: -1);
        await pool.IssueAsync("Bo", "season", days: 0);
        await pool.IssueAsync("Cy", "card", days: 30);
        await pool.IssueAsync("Di", "season", days: 31);
        await pool.IssueAsync("Ed", "season", days: null);
        await pool.IssueAsync("Flo", "single", days: -1);
        await pool.PostAsync($"{await pool.IssueAsync("Gus", "season", days: 3)}/revoke");

        var export = await pool.Campaign.StaffClient.GetStringAsync(
            pool.GetUri("/attendance.csv?pass=expiring"),
            Cancellation
        );
        using var unknown = await pool.Campaign.StaffClient.GetAsync(
            pool.GetUri("/certificates?pass=soon"),
            Cancellation
        );

        Assert.Equal(["Bo 0", "Cy 30 2"], await ListAsync(pool, "pass=expiring"));
        Assert.Equal(["Ada -1"], await ListAsync(pool, "pass=expired"));
        Assert.Equal(HttpStatusCode.BadRequest, unknown.StatusCode);
        Assert.Collection(
            export.Split("\r\n", StringSplitOptions.RemoveEmptyEntries),
            header => Assert.EndsWith("\"Last day\",\"Entries left\"", header, StringComparison.Ordinal),
            season => Assert.EndsWith($"\"{pool.Today:O}\",\"\"", season, StringComparison.Ordinal),
            card => Assert.EndsWith($"\"{pool.Today.AddDays(30):O}\",\"2\"", card, StringComparison.Ordinal)
        );
        Assert.Equal(2, (int?)(await pool.Campaign.GetAsync("/messages/audience?pass=expiring"))["emails"]);

        await pool.PostAsync("/certificates/revoke", new { filter = new { pass = "expired" } });
        var revoked = await pool.Campaign.StaffClient.GetUntilAsync(
            $"{pool.GetUri("/certificates?status=revoked")}",
            page => (int)page["total"]! > 1
        );
        Assert.Equal(["Ada", "Gus"], revoked["items"]!.AsArray().Select(line => (string)line!["name"]!));
    }

    [Fact]
    public async Task List_TypeWithSeasons_EndsAPassWithTheLastSeasonThatItReaches()
    {
        using var pool = await Pool.OpenAsync(api, TimeProvider.System);
        await pool.Campaign.PutAsync(
            "/ticket-types/season",
            new { windows = new[] { CreateWindow(-50, 10), CreateWindow(200, 300) } }
        );
        await pool.IssueAsync("Ada", "season", days: 100);
        await pool.IssueAsync("Bo", "season", days: 250);
        await pool.IssueAsync("Cy", "season", days: null);

        Assert.Equal(["Ada 9", "Bo 250", "Cy 299"], await ListAsync(pool, ""));
        Assert.Equal(["Ada 9"], await ListAsync(pool, "pass=expiring"));

        string[] CreateWindow(int from, int until) =>
            [$"{Pool.GetTime(pool.Today.AddDays(from)):O}", $"{Pool.GetTime(pool.Today.AddDays(until)):O}"];
    }

    [Theory]
    [InlineData("csv", "en")]
    [InlineData("csv", "fr")]
    [InlineData("csv", "de")]
    [InlineData("xlsx", "en")]
    public async Task Export_ImportedAgain_ChangesNothingAndLeavesNoQuestionOpen(string format, string language)
    {
        using var pool = await Pool.OpenAsync(api, TimeProvider.System);
        await pool.PostAsync($"{await pool.IssueAsync("Ada", "card", days: 5)}/check-in");
        await pool.RenewAsync(await pool.IssueAsync("Bo", "season", days: 5), days: 400);
        await pool.IssueAsync("Cy", "season", days: -3);
        await pool.IssueAsync("Di", "single", days: 5);
        var client = pool.Campaign.StaffClient;
        var export = pool.GetUri($"/attendance.{format}?status=all&language={language}");

        using var file = new ByteArrayContent(await client.GetByteArrayAsync(export, Cancellation));
        using var response = await client.PostAsync(pool.GetUri("/import"), file, Cancellation);

        var result = await response.ReadJsonAsync();
        Assert.True(response.IsSuccessStatusCode, result.ToJsonString());
        Assert.Equal("""{"unchanged":4}""", result["counts"]!.ToJsonString());
        Assert.All(result["questions"]!.AsArray(), question => Assert.NotNull((string?)question!["answer"]));
        Assert.Equal(["Ada 5 1", "Bo 400", "Cy -3", "Di"], await ListAsync(pool, ""));
    }

    [Fact]
    public async Task List_CardImportedWithABalance_StartsFromThatBalance()
    {
        using var pool = await Pool.OpenAsync(api, TimeProvider.System);
        using var file = new StringContent("Name;Ticket type;Entries left\nAda Veld;card;1");

        using var response = await pool.Campaign.StaffClient.PostAsync(pool.GetUri("/import"), file, Cancellation);

        Assert.Equal(["Ada Veld  1"], await ListAsync(pool, ""));
    }

    [Fact]
    public async Task Export_WithOneLastDayEdited_ChangesOnlyThatPass()
    {
        using var pool = await Pool.OpenAsync(api, TimeProvider.System);
        string[] season = [$"{Pool.GetTime(pool.Today):O}", $"{Pool.GetTime(pool.Today.AddDays(10)):O}"];
        await pool.Campaign.PutAsync("/ticket-types/season", new { windows = new[] { season } });
        await pool.Campaign.PutAsync("/ticket-types/month", s_month);
        await ImportAsync(pool, "Name;Ticket type\nAda;month\nBo;season");
        var export = await pool.Campaign.StaffClient.GetStringAsync(
            pool.GetUri("/attendance.csv?status=all"),
            Cancellation
        );

        await ImportAsync(
            pool,
            export.Replace($"{pool.Today.AddDays(29):O}", $"{pool.Today.AddDays(50):O}", StringComparison.Ordinal)
        );

        Assert.Equal(["Ada 50", "Bo 9"], await ListAsync(pool, ""));
        await pool.Campaign.PutAsync("/ticket-types/season", new { policy = "unlimited" });
        Assert.Equal(["Ada 50", "Bo"], await ListAsync(pool, ""));
    }

    [Fact]
    public async Task Import_LastDaysOfPassesWithAPeriod_AreAppliedOrExplained()
    {
        const string Header = "Name;Ticket type;Expiry date";
        using var pool = await Pool.OpenAsync(api, TimeProvider.System);
        await pool.Campaign.PutAsync("/ticket-types/month", s_month);
        var past = $"{pool.Today.AddDays(-2):O}";
        await ImportAsync(pool, $"{Header}\nAda;month;{past}\nBo;month;{past}\nCy;month;\nDi;month;never");
        Assert.Equal(["Ada -2", "Bo -2", "Cy 29", "Di"], await ListAsync(pool, ""));

        var result = await ImportAsync(pool, $"{Header}\nAda;month;\nBo;month;never\nCy;month;never\nDi;month;never");

        Assert.Equal(["Ada -2", "Bo", "Cy", "Di"], await ListAsync(pool, ""));
        Assert.Contains("end_kept", result, StringComparison.Ordinal);
    }

    private static async Task<string> ImportAsync(Pool pool, string list)
    {
        using var file = new StringContent(list);
        using var response = await pool.Campaign.StaffClient.PostAsync(pool.GetUri("/import"), file, Cancellation);
        var result = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.True(response.IsSuccessStatusCode, result);
        return result;
    }

    /// <summary>Returns each attendee's name, the days until the last day, and the entries left.</summary>
    private static async Task<IEnumerable<string>> ListAsync(Pool pool, string query)
    {
        var page = await pool.Campaign.GetAsync($"/certificates?{query}");
        return page["items"]!
            .AsArray()
            .Select(line =>
            {
                var days = line!["lastDay"]?.Deserialize<DateOnly>().DayNumber - pool.Today.DayNumber;
                return string.Create(CultureInfo.InvariantCulture, $"{line["name"]} {days} {line["entriesLeft"]}")
                    .Trim();
            });
    }
}
