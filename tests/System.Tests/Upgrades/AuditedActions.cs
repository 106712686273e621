using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Upgrades;

/// <summary>Audit events of version 2.1.0, from its routes and in the form that its console wrote.</summary>
internal sealed class AuditedActions(JsonClient admin, Installation installation)
{
    private const string LogPath = "/api/audit?limit=1000";

    private List<JsonNode> _before = [];
    private string _member = "";

    /// <summary>Runs on version 2.1.0.</summary>
    public async Task BeginAsync()
    {
        var added = await admin.PostAsync("/api/print/members", new { surname = "Quennell", unionNumber = "990077" });
        _member = $"{added["id"]}";

        // The console needs a browser, so its rows are inserted. They take the positions before the first event.
        installation.Execute(
            """
            INSERT INTO audit_event (id, who, address, what, about, outcome, written_at)
            SELECT first.id - old.column1, 'Ada (a1)', '192.0.2.1', old.column2, old.column3, '200', first.written_at
            FROM (SELECT id, written_at FROM audit_event ORDER BY id LIMIT 1) first,
              (VALUES (2, 'GrantSheets /console/print/members', @grant), (1, 'Revoke /console/tokens', 'k1')) old
            """,
            new { grant = $"member {_member} FORMERLY: +5 sheets" }
        );
        _before = await ReadAsync(LogPath);
    }

    public async Task ContinueAsync()
    {
        var after = (await ReadAsync(LogPath)).Take(_before.Count).ToList();
        var actions = after.Select(entry => $"{entry["what"]}: {entry["action"]}").ToList();
        Assert.Contains("GrantSheets /console/print/members: print.grant_sheets", actions);
        Assert.Contains("Revoke /console/tokens: platform.revoke_token", actions);
        Assert.Contains("POST /api/print/members: print.add_member", actions);
        Assert.Contains("POST /api/tokens: platform.create_token", actions);
        after.ForEach(entry => entry.AsObject().Remove("action"));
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
