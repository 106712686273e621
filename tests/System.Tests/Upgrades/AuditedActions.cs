using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Upgrades;

/// <summary>Audit events of version 2.2.0, from its routes and in the form that its console wrote.</summary>
internal sealed class AuditedActions(JsonClient admin, Installation installation)
{
    private const string LogPath = "/api/audit?limit=1000";

    private List<JsonNode> _before = [];
    private string _member = "";

    /// <summary>Runs on version 2.2.0.</summary>
    public async Task BeginAsync()
    {
        var added = await admin.PostAsync("/api/print/members", new { surname = "Quennell", unionNumber = "990077" });
        _member = $"{added["id"]}";

        // The console needs a browser, so its row is inserted. It takes the position before the first event.
        installation.Execute(
            """
            INSERT INTO audit_event (id, who, actor_id, address, action, what, about, outcome, written_at)
            SELECT id - 1, 'Ada (a1)', 'a1', '192.0.2.1', 'print.grant_sheets', 'GrantSheets /console/print/members',
              @grant, '200', written_at
            FROM audit_event ORDER BY id LIMIT 1;
            INSERT INTO audit_subject (event_id, ordinal, kind, subject_id, name)
            SELECT min(id), 0, 'members', @member, 'FORMERLY' FROM audit_event
            """,
            new { grant = $"member {_member} FORMERLY: +5 sheets", member = _member }
        );
        _before = await ReadAsync(LogPath);
    }

    public async Task ContinueAsync()
    {
        var after = (await ReadAsync(LogPath)).Take(_before.Count).ToList();
        Assert.Equal(_before.Select(entry => entry.ToJsonString()), after.Select(entry => entry.ToJsonString()));

        await admin.PostAsync(
            "/api/privacy/erasures",
            new { records = new[] { new { kind = "print-member", id = _member } } }
        );

        await installation.WaitForRowAsync("audit_event WHERE about = 'member [erased]: +5 sheets'");
        Assert.Empty(await ReadAsync($"{LogPath}&search=Quennell"));
        Assert.Empty(installation.Query("SELECT name FROM audit_subject WHERE name IN ('QUENNELL', 'FORMERLY')"));
    }

    private async Task<List<JsonNode>> ReadAsync(string path) =>
        [.. (await admin.GetAsync(path))["items"]!.AsArray().OfType<JsonNode>()];
}
