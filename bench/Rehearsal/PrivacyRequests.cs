using Actors.Bench.Cluster;

namespace Actors.Bench.Rehearsal;

/// <summary>Erases one attendee and then anonymises the event. A dump of the database shows what is left.</summary>
internal sealed class PrivacyRequests(RetryingClient admin, ComposeStack stack)
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(10);

    /// <summary>Exports the data of an attendee who is also a print member, and erases both records.</summary>
    /// <param name="doors">The doors at which the attendee was scanned. The export must name them.</param>
    public async Task ExportAndEraseAsync(IReadOnlyCollection<Door> doors)
    {
        const string Surname = Festival.ErasedSurname;
        await admin.PostAsync("/api/print/members", new { surname = Surname, unionNumber = "1958" });
        Check.That(await stack.CountInDatabaseAsync(Surname) > 0);

        var found = await admin.PostAsync("/api/privacy/search", new { term = Surname });
        var records = (
            from kind in found.GetProperty("groups").EnumerateArray()
            from record in kind.GetProperty("records").EnumerateArray()
            select new { kind = kind.GetProperty("kind").GetString(), id = record.GetProperty("id").GetString() }
        ).ToList();
        Check.That(records.Count == 2);

        var export = (await admin.PostAsync("/api/privacy/export", new { records })).GetRawText();
        Check.That(export.Contains($"guest0@{Festival.EmailDomain}", StringComparison.Ordinal));
        Check.That(doors.Count > 0 && doors.All(door => export.Contains(door.Name, StringComparison.Ordinal)));

        await admin.PostAsync("/api/privacy/erasures", new { records });
        await WaitUntilAsync(async () =>
        {
            var report = await admin.PostAsync("/api/privacy/erasures/status", new { records });
            return report
                .GetProperty("records")
                .EnumerateArray()
                .All(record => record.GetProperty("state").ValueEquals("completed"));
        });
        Check.That(await stack.CountInDatabaseAsync(Surname) == 0);
        Check.That(await stack.CountInDatabaseAsync($"guest0@{Festival.EmailDomain}") == 0);
    }

    public async Task AnonymiseEventAsync()
    {
        Check.That(await stack.CountInDatabaseAsync(Festival.EmailDomain) > 0);
        await admin.PostAsync($"{Festival.Path}/anonymise", new { confirm = Festival.Slug });
        await WaitUntilAsync(async () =>
            (await admin.GetAsync($"{Festival.Path}/lifecycle")).GetProperty("stage").ValueEquals("anonymised")
        );
        Check.That(await stack.CountInDatabaseAsync(Festival.EmailDomain) == 0);
        Check.That(await stack.CountInDatabaseAsync("Nguyen") == 0);
    }

    private static async Task WaitUntilAsync(Func<Task<bool>> condition)
    {
        var startedAt = Stopwatch.GetTimestamp();
        while (!await condition())
        {
            Check.That(Stopwatch.GetElapsedTime(startedAt) < s_timeout);
            await Task.Delay(s_pollInterval, TimeProvider.System);
        }
    }
}
