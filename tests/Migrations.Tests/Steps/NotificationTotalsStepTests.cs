namespace Actors.Migrations.Tests.Steps;

public sealed class NotificationTotalsStepTests
{
    private const string AddTwo = """
        INSERT INTO notification (user_id, id, message, created) VALUES ('ada', 'a', 'a', 0), ('ada', 'b', 'b', 0);
        INSERT INTO push_message (id, fingerprint, content, created, due, total, told, done)
        VALUES ('b', x'', x'', @sent, @sent, 1, 1, TRUE);
        """;

    [Theory]
    [InlineData(400, "SELECT 1", null)]
    [InlineData(400, AddTwo, null)]
    [InlineData(80, $"{AddTwo} DELETE FROM notification WHERE id = 'a'", null)]
    [InlineData(400, $"{AddTwo} DELETE FROM notification WHERE id = 'a'", "2026-12-01")]
    [InlineData(400, $"{AddTwo} DELETE FROM notification; DELETE FROM push_message", "2027-01-07")]
    public void Run_MarksAGap_OnlyIfRetentionCanHaveDeletedSomething(int ageInDays, string sql, string? lastDay)
    {
        using var database = new OldDatabase("3.0/661-notifications-totals");
        database.Data.Execute(
            "INSERT INTO api_token (id, name, scopes, hash, created_at) VALUES ('key', 'Portal', '', x'', @at)",
            new { at = OldDatabase.Now.AddDays(-ageInDays) }
        );
        database.Data.Execute(sql, new { sent = new DateTimeOffset(2026, 12, 1, 8, 0, 0, TimeSpan.Zero) });

        database.RunStep();

        var day = database.Data.Scalar<int?>("SELECT last_day FROM data_gap WHERE subject = 'notifications'");
        Assert.Equal(lastDay, day is { } number ? $"{DateOnly.FromDayNumber(number):O}" : null);
        Assert.Contains("notification-totals", database.Data.Rebuilds, StringComparer.Ordinal);
    }
}
