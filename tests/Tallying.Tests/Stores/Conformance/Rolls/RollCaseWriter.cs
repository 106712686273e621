namespace Actors.Tallying.Tests.Stores;

/// <summary>Stores the sessions, tickets and scans of a case of <c>tests/admission/roll-cases.json</c>.</summary>
internal sealed class RollCaseWriter(IStorageHarness storage, string campaign)
{
    private readonly SampleScans _scans = new(storage) { Campaign = campaign };
    private readonly Dictionary<string, EventSession> _sessions = [];

    /// <returns>The rules of the case.</returns>
    public async Task<EntryRules> WriteAsync(JsonNode json, CancellationToken cancellationToken)
    {
        foreach (var item in GetItems(json["sessions"]))
        {
            var session = new EventSession(
                Guid.NewGuid(),
                (DateTimeOffset)item["start"]!,
                (DateTimeOffset)item["end"]!,
                IsCalledOff: IsTrue(item["calledOff"])
            );
            await storage.GetService<EventSessionStore>().AddAsync(campaign, [session], cancellationToken);
            _sessions[(string)item["id"]!] = session;
        }

        var rules = AdmissionCase.ReadRules(json["rules"]!);
        if (rules.FindZone(Zone.MainId) is null)
        {
            // The table leaves out a main zone that has the default rules.
            rules = rules with { Zones = [new Zone(Zone.MainId), .. rules.Zones] };
        }

        _scans.Rules = rules with { Event = rules.Event with { HasSessions = _sessions.Count > 0 } };
        foreach (var ticket in GetItems(json["tickets"]))
        {
            await WriteTicketAsync(ticket);
        }

        return _scans.Rules;
    }

    private static bool IsTrue(JsonNode? json) => (bool?)json is true;

    private static IEnumerable<JsonNode> GetItems(JsonNode? json) => json?.AsArray().OfType<JsonNode>() ?? [];

    private async Task WriteTicketAsync(JsonNode json)
    {
        var session = _sessions.GetValueOrDefault((string?)json["session"] ?? "");
        var from = session?.GetValidity().From ?? (DateTimeOffset?)json["validFrom"];
        var until = session?.GetValidity().Until ?? (DateTimeOffset?)json["validUntil"];
        var name = new TextPair("name", (string)json["name"]!);
        var ticket = new CertificateInfo(Guid.NewGuid(), campaign, [name], [], from, until, 1, Revoked: false, "AC1:")
        {
            Type = (string?)json["type"],
            SessionId = session?.Id,
            Scope = Enum.Parse<SessionScope>(
                (string?)json["scope"] ?? nameof(SessionScope.NotChosen),
                ignoreCase: true
            ),
        };
        await SaveAsync(ticket);
        foreach (var scan in GetItems(json["events"]))
        {
            await WriteScanAsync(ticket.Id, scan);
        }

        var isReplaced = IsTrue(json["replaced"]);
        var isRevoked = isReplaced || IsTrue(json["revoked"]);
        await SaveAsync(ticket with { Revision = 1, Revoked = isRevoked, Blocked = IsTrue(json["blocked"]) });
        if (isReplaced)
        {
            var replacement = ticket with { Id = Guid.NewGuid() };
            await SaveAsync(replacement);
            await _scans.MoveAsync(ticket.Id, replacement.Id);
        }
    }

    private async Task WriteScanAsync(Guid ticket, JsonNode json)
    {
        var time = (DateTimeOffset)json["time"]!;
        var zone = (string?)json["zone"] ?? Zone.MainId;
        var row =
            (string?)json["type"] == "exit"
                ? await _scans.ExitAsync(ticket, time, zone)
                : await _scans.EnterAsync(ticket, time, zone);
        if (IsTrue(json["undone"]))
        {
            await _scans.UndoAsync(row);
        }
    }

    private async Task SaveAsync(CertificateInfo ticket) =>
        await storage.GetService<CertificateStore>().SaveAsync(ticket, "ABCD1234");
}
