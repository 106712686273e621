using Actors.Api.Notifications;
using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Upgrades;

/// <summary>Regular and irregular series of sessions and notifications, which have no rule since version 2.1.</summary>
internal sealed class RepeatedDates(JsonClient admin, Installation installation)
{
    private const string Regular = "/api/campaigns/swimming";
    private const string Irregular = "/api/campaigns/choir";

    /// <summary>Gives the rows the form in which the upgrade from version 2.1 left them.</summary>
    private const string ForgetRulesSql = """
        UPDATE push_message SET series = group_id, created = due WHERE group_id IN ('bins', 'glass');
        UPDATE push_message SET edited_at = 1, own_parts = 256 WHERE id = 'glass-22';
        UPDATE tally_session SET series_id = NULL, original_starts_at = NULL, is_edited = FALSE
        WHERE campaign IN ('swimming', 'choir');
        DELETE FROM tally_series WHERE campaign IN ('swimming', 'choir')
        """;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Runs on version 2.2.0.</summary>
    public async Task BeginAsync()
    {
        await admin.PutAsync(Regular, new { name = "Swimming", timeZone = "Europe/Paris" });
        var wednesdays = await AddWeeklyAsync(Regular, "2037-01-07T10:00", "2037-01-07T12:00");
        await AddWeeklyAsync(Regular, "2037-01-10T14:00", "2037-01-10T16:00");
        await admin.PostAsync($"{Regular}/sessions/{wednesdays[2]!["id"]}/call-off", new { });

        await admin.PutAsync(Irregular, new { name = "Choir", timeZone = "Europe/Paris" });
        var rehearsals = await AddWeeklyAsync(Irregular, "2037-01-07T10:00", "2037-01-07T12:00");
        await admin.PatchAsync($"{Irregular}/sessions/{rehearsals[2]!["id"]}", new { start = "2037-01-22T10:00" });

        foreach (var day in (int[])[7, 14, 21])
        {
            await ScheduleAsync("bins", day, "Bins");
        }

        await ScheduleAsync("glass", 7, "Glass");
        await ScheduleAsync("glass", 14, "Glass");
        await ScheduleAsync("glass", 22, "Glass, a day later");
        installation.Execute(ForgetRulesSql);
    }

    public async Task ContinueAsync()
    {
        Assert.Empty(await ListAsync($"{Irregular}/series"));
        Assert.Equal(3, (await ListAsync($"{Irregular}/sessions")).Count);

        var added = new List<string>();
        foreach (var series in await ListAsync($"{Regular}/series"))
        {
            Assert.True((bool)series!["proposed"]!);
            var page = await admin.PostAsync($"{Regular}/series/{series["id"]}/extend", new { lastDay = "2037-01-31" });
            added.AddRange(page["items"]!.AsArray().Select(session => $"{session!["start"]} {session["places"]}"));
        }

        Assert.Equal(["2037-01-28T09:00:00+00:00 12", "2037-01-31T13:00:00+00:00 12"], added);
        Assert.Equal(
            [false, false],
            (await ListAsync($"{Regular}/series")).Select(series => (bool)series!["proposed"]!)
        );
        Assert.Equal(8, (await ListAsync($"{Regular}/sessions")).Count(session => session!["seriesId"] is not null));
    }

    /// <summary>Reads what the console would show. No process may be using the database.</summary>
    public async Task AssertMessagesAsync()
    {
        await using var services = installation.OpenStorageServices();
        var schedule = services.GetRequiredService<MessageSchedule>();
        var history = services.GetRequiredService<PushHistory>();
        var reader = new SeriesReader(schedule, history, new());

        var bins = await reader.ReadAsync("bins", Cancellation);
        var glass = await reader.ReadAsync("glass", Cancellation);
        var first = PushHistory.GetMessageReference("glass-7");

        Assert.Equal("FREQ=WEEKLY;BYDAY=WE", bins.Series?.Rule.GetPattern());
        Assert.Null(glass.Series);
        Assert.Equal("Glass", glass.Text.Summary);
        Assert.Equal(22, Assert.Single(await schedule.ListExceptionsAsync(first, TimeZoneInfo.Utc, Cancellation)).Day);
    }

    private async Task<JsonArray> ListAsync(string path) => (await admin.GetAsync(path))["items"]!.AsArray();

    private async Task<JsonArray> AddWeeklyAsync(string campaign, string start, string end)
    {
        var series = new
        {
            start,
            end,
            places = 12,
            repeat = "FREQ=WEEKLY;COUNT=3",
        };
        return (await admin.PostAsync($"{campaign}/sessions", series))["items"]!.AsArray();
    }

    private Task<JsonNode> ScheduleAsync(string group, int day, string summary)
    {
        var due = new DateTimeOffset(2037, 1, day, 12, 0, 0, TimeSpan.Zero);
        var message = new
        {
            id = $"{group}-{day}",
            group,
            origin = "town",
            summary,
            validFrom = due,
            validTo = due.AddHours(2),
        };
        return admin.PostAsync("/api/notifications", message);
    }
}
