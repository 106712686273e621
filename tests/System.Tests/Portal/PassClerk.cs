using Actors.SystemTests.Faults;

namespace Actors.SystemTests.Portal;

/// <summary>Runs a pool with cards, and courses that are events of their own.</summary>
internal sealed class PassClerk(JsonClient staff, int seed) : Clerk(staff, seed)
{
    private const string Pool = "/api/campaigns/pool";
    private const string Tickets = Pool + "/certificates";
    private const string Courses = "/api/campaigns/course-";
    private const string Type = "card";

    private readonly Guid _door = Guid.NewGuid();

    /// <summary>The last entry of a card, by the card's ID.</summary>
    private readonly Dictionary<string, Guid> _entries = [];

    /// <summary>The last top-up or renewal of a card, by the card's ID.</summary>
    private readonly Dictionary<string, Guid> _extensions = [];

    private readonly HashSet<string> _lostCards = [];
    private string? _importId;

    public override async Task SetUpAsync()
    {
        var card = new
        {
            name = "Card",
            policy = "limited",
            max = 10,
            validFor = new { months = 12 },
            isPass = true,
        };
        await Staff.PutAsync(Pool, new { name = "Pool" });
        await Staff.PutAsync($"{Pool}/ticket-types/{Type}", card);
        await Staff.PostAsync($"/qrcode/pool/save-reader/{_door}", new { enable_tallying = true });
        await AddBatchAsync(Pool, count: 20);
        await ImportAsync();
        await OpenCourseAsync();
    }

    protected override bool IsHers(PortalRecord record) =>
        record.Path.StartsWith(Tickets, StringComparison.Ordinal) || IsOfCourse(record);

    protected override ClerkTask[] ListTasks() =>
        [
            Do("issue a card", () => Staff.PutAsync($"{Tickets}/{Guid.NewGuid()}", InventTicket())),
            Do("issue a card at the desk", IssueAtDeskAsync),
            Do("add a batch of cards", () => AddBatchAsync(Pool, count: 4)),
            Do("import members", ImportAsync),
            Do("undo the import of members", () => Staff.PostAsync($"{Pool}/imports/{_importId}/undo")),
            Change("correct a card", IsUsable, card => Staff.PutAsync(card.Path, InventTicket())),
            Change("add a note", IsUsable, card => Staff.PatchAsync(card.Path, new { note = InventName() })),
            Change("block a card", IsUsable, card => Staff.PatchAsync(card.Path, new { blocked = true })),
            Change("unblock a card", IsBlocked, card => Staff.PatchAsync(card.Path, new { blocked = false })),
            Change("top up a card", IsUsable, card => ExtendAsync(card, new { entries = 5 })),
            Change("renew a card", IsUsable, card => ExtendAsync(card, new { renew = true })),
            Change("take an extension back", card => IsUsable(card) && _extensions.ContainsKey(card.Id), TakeBackAsync),
            Change("check in at the desk", IsAdmitted, CheckInAsync),
            Change("scan at the door", IsAdmitted, card => ScanAsync(card, "ask")),
            Change("scan a card again", HasEntry, card => ScanAsync(card, "ask")),
            Change("upload an offline entry of a lost card", IsLost, card => ScanAsync(card, "admitted")),
            Change("undo an entry", HasEntry, UndoEntryAsync),
            Change("replace a card", IsUsable, ReplaceAsync),
            Change("transfer a card", IsUsable, card =>
                Staff.PostAsync($"{card.Path}/transfer", new { data = new { name = InventName() } })
            ),
            Change("revoke a card", IsUsable, card => Staff.PostAsync($"{card.Path}/revoke")),
            ChangeMany("revoke cards", count: 2, IsUsable, cards => WithdrawAsync("revoke", cards)),
            ChangeMany("delete cards", count: 2, IsOfMember, cards => WithdrawAsync("delete", cards)),
            Change("erase a member", IsOfMember, card => Staff.PostAsync($"{card.Path}/erasure")),
            Do("open a course", OpenCourseAsync),
            Change(
                "anonymise a course",
                ticket => IsOfCourse(ticket) && !ticket.Is("erased"),
                ticket =>
                    Staff.PostAsync($"/api/campaigns/{GetSlug(ticket)}/anonymise", new { confirm = GetSlug(ticket) })
            ),
            Change("delete a course", IsOfCourse, ticket =>
                Staff.DeleteAsync($"/api/campaigns/{GetSlug(ticket)}?confirm={GetSlug(ticket)}")
            ),
        ];

    private static string GetSlug(PortalRecord ticket) => ticket.Path.Split('/')[3];

    private static bool IsOfCourse(PortalRecord ticket) => ticket.Path.StartsWith(Courses, StringComparison.Ordinal);

    private static bool IsOfMember(PortalRecord card) => !IsOfCourse(card) && !card.Is("erased");

    private static bool IsBlocked(PortalRecord card) => !card.Is("revoked") && card.Is("blocked");

    private static bool IsUsable(PortalRecord card) => !IsOfCourse(card) && !card.Is("revoked") && !card.Is("blocked");

    private static bool IsAdmitted(PortalRecord card) => IsUsable(card) && card.Json["note"] is null;

    private bool HasEntry(PortalRecord card) => IsAdmitted(card) && _entries.ContainsKey(card.Id);

    private bool IsLost(PortalRecord card) => _lostCards.Contains(card.Id) && !card.Is("erased");

    private object InventTicket() => new { data = new { name = InventName() }, type = Type };

    private Task<JsonNode> AddBatchAsync(string campaign, int count) =>
        Staff.PostAsync(
            $"{campaign}/certificates/batch",
            Enumerable.Range(0, count).Select(_ => InventTicket()).ToList()
        );

    private Task<JsonNode> IssueAtDeskAsync() =>
        Staff.PostAsync(
            $"{Pool}/desk/members",
            new
            {
                requestId = Guid.NewGuid(),
                name = InventName(),
                type = Type,
            }
        );

    /// <summary>Imports new members, another address of a known one, and a cancellation.</summary>
    private async Task ImportAsync()
    {
        var rows = Enumerable.Range(0, 4).Select(_ => CreateRow(InventName(), InventName(), "Paid")).ToList();
        foreach (var status in new[] { "Paid", "Cancelled" })
        {
            var known = Take(count: 1, card => IsUsable(card) && card.Json["metadata"]!["reference"] is not null);
            rows.AddRange(
                known.Select(card => CreateRow(card.Json["metadata"]!["reference"], card.Json["data"]!["name"], status))
            );
        }

        using var file = CreateFile("Ticket number,Name,Email,Ticket type,Status", rows);
        _importId = (string?)(await Staff.PostAsync($"{Pool}/import?suggestions=true", file))["id"];

        string CreateRow(object? number, object? name, string status) =>
            $"{number},{name},{InventName()}@example.org,Card,{status}";
    }

    private async Task ExtendAsync(PortalRecord card, object extension)
    {
        var id = Guid.NewGuid();
        await Staff.PutAsync($"{card.Path}/pass/extensions/{id}", extension);
        _extensions[card.Id] = id;
    }

    private Task<JsonNode> TakeBackAsync(PortalRecord card)
    {
        _extensions.Remove(card.Id, out var id);
        return Staff.PostAsync($"{card.Path}/pass/extensions/{id}/undo");
    }

    private async Task CheckInAsync(PortalRecord card)
    {
        var eventId = Guid.NewGuid();
        var outcome = await Staff.PostAsync($"{card.Path}/check-in", new { eventId });
        RememberIfAdmitted(card, eventId, outcome);
    }

    /// <param name="answer">What the door has answered, or <c>ask</c> to have Actors decide.</param>
    private async Task ScanAsync(PortalRecord card, string answer)
    {
        var eventId = Guid.NewGuid();
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        var scan = new
        {
            @event = eventId,
            certificate = card.Id,
            answer,
            timestamp = now,
        };
        var upload = new
        {
            protocol = 2,
            now,
            events = new[] { scan },
        };
        var response = await Staff.PostAsync($"/pointage/?uuid={_door}", upload);
        RememberIfAdmitted(card, eventId, response["data"]!["outcomes"]![$"{eventId}"]!);
    }

    private void RememberIfAdmitted(PortalRecord card, Guid eventId, JsonNode outcome)
    {
        if ((string?)outcome["answer"] is "admitted")
        {
            _entries[card.Id] = eventId;
        }
    }

    private Task<JsonNode> UndoEntryAsync(PortalRecord card)
    {
        _entries.Remove(card.Id, out var eventId);
        return Staff.PostAsync($"{card.Path}/scans/{eventId}/undo");
    }

    private async Task ReplaceAsync(PortalRecord card)
    {
        await Staff.PostAsync($"{card.Path}/replace");
        _lostCards.Add(card.Id);
    }

    private Task<JsonNode> WithdrawAsync(string action, PortalRecord[] cards) =>
        Staff.PostAsync($"{Tickets}/{action}", new { certificateIds = cards.Select(card => card.Id) });

    private async Task OpenCourseAsync()
    {
        var course = Courses + Random.Next();
        await Staff.PutAsync(course, new { name = InventName() });
        await AddBatchAsync(course, count: 2);
    }
}
