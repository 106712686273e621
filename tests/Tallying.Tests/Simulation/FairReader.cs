using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>Reads <see cref="FairViews"/>, and names the certificates in a way that a replay repeats.</summary>
internal sealed class FairReader(FairWorld world)
{
    private const string Event = FairWorld.Event;

    private readonly List<string> _ids = [];
    private readonly Dictionary<string, int> _chains = [];
    private readonly Dictionary<string, Person?> _owners = [];
    private int _chainCount;

    public async Task<FairViews> ReadAsync()
    {
        // Reading the places serves the waiting list, so the sign-ups are read afterwards.
        var overview = await world.Staff.GetJsonAsync($"{Event}/sign-up");
        var sessions = world.Setup.HasSessions ? await ReadSessionsAsync() : [await ReadEventAsync(overview)];
        var signUps = await world.Staff.ListAsync($"{Event}/sign-ups");
        var queue = signUps.Exists(signUp => signUp.Text("state") is "waiting") ? await ReadQueueAsync() : [];
        return new(
            await ReadTicketsAsync(),
            sessions,
            signUps.ConvertAll(line => new SignUpView(line)),
            queue.ConvertAll(line => new SignUpView(line)),
            overview["settings"]!.Flag("isPublished")
        );
    }

    private Task<List<JsonNode>> ReadQueueAsync() => world.Staff.ListAsync($"{Event}/sign-ups?state=waiting");

    private async Task<List<SessionView>> ReadSessionsAsync() =>
        (await world.Staff.ListAsync($"{Event}/sessions?from=2027-01-01")).ConvertAll(session => new SessionView(
            session.Text("id"),
            new(session.Time("start")!.Value, session.Time("end")!.Value),
            session.Number("places"),
            session.Number("free"),
            session.Number("tickets"),
            session.Number("held"),
            session.Number("waiting"),
            session.Flag("calledOff"),
            session.Number("taken") - session.Number("tickets")
        ));

    private async Task<SessionView> ReadEventAsync(JsonNode overview)
    {
        var rules = await world.Get<EntryRulesLookup>().GetCurrentAsync(FairWorld.Slug);
        var places = overview["places"]!;
        return new(
            Id: "",
            EventHours.GetEventWindow(rules)!,
            places.Number("limit"),
            places.Number("free"),
            places.Number("tickets"),
            places.Number("held") + places.Number("offered"),
            places.Number("waiting"),
            rules.Event.IsCalledOff
        );
    }

    private async Task<List<TicketView>> ReadTicketsAsync()
    {
        var lines = await world.Staff.ListAsync($"{Event}/certificates?status=all");
        await NumberAsync(lines);
        var tickets = new List<TicketView>();
        foreach (var id in _ids)
        {
            // A restore can lose a certificate. The next replacement of its predecessor then gets its ID.
            if (await world.Staff.GetAsync($"{Event}/certificates/{id}") is not { IsSuccess: true } page)
            {
                _owners.Remove(id);
                continue;
            }

            // The list leaves out replaced and deleted certificates, which must be revoked.
            var line = lines.Find(line => line.Text("id") == id) ?? new JsonObject { ["id"] = id, ["revoked"] = true };
            var answer = (await world.Staff.GetJsonAsync($"{Event}/certificates/{id}/admission")).Text("answer");
            var ticket = new TicketView(id, _chains[id], Owner: null, line, page.Json, answer);

            // A ticket keeps its owner when an erasure removes the address.
            var formerOwner = _owners.GetValueOrDefault(id)
                ?? tickets.FindLast(other => other.Chain == ticket.Chain)?.Owner;
            _owners[id] = People.FindByEmail(ticket.Recipient) ?? formerOwner;
            tickets.Add(ticket with { Owner = _owners[id] });
        }

        return tickets;
    }

    private async Task NumberAsync(List<JsonNode> lines)
    {
        var secret = (await world.Get<CertificateSecrets>().FindAsync(FairWorld.Slug))!;
        var ordered = lines
            .OrderBy(line => world.SessionIds.IndexOf(line.Text("sessionId")))
            .ThenBy(line => $"{line["email"]} {line["name"]}", StringComparer.Ordinal);
        foreach (var id in ordered.Select(line => line.Text("id")).Except(_ids).ToList())
        {
            _ids.Add(id);
            _chainCount += _chains.TryAdd(id, _chainCount + 1) ? 1 : 0;
            _chains[$"{secret.GetReplacementId(Guid.Parse(id))}"] = _chains[id];
        }
    }
}
