using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>A top-up or a renewal that has not been taken back.</summary>
/// <param name="FormerEnd">The end of the card before it.</param>
internal sealed record Purchase(Guid Id, int Entries, DateTimeOffset FormerEnd, bool IsRenewal);

/// <summary>What a member has paid for and used, by the receipts.</summary>
internal sealed record Card(string Id, DateTimeOffset End)
{
    public ImmutableList<Purchase> Purchases { get; init; } = [];

    /// <summary>The event IDs of the entries that count.</summary>
    public ImmutableList<Guid> Visits { get; init; } = [];

    public string Url => $"{Club.Event}/certificates/{Id}";

    public int EntriesLeft => Math.Max(0, Club.Entries + Purchases.Sum(purchase => purchase.Entries) - Visits.Count);
}

/// <summary>A second event, which has cards for two entries within a day, with the invariants of passes.</summary>
internal sealed class Club(FairWorld world)
{
    public const string Event = "/api/campaigns/club";
    public const int Entries = 2;

    private (ImmutableDictionary<Person, Card> Cards, bool IsClosed) _backedUp;

    public ImmutableDictionary<Person, Card> Cards { get; private set; } = [];

    /// <summary>The IDs of the cards that were replaced.</summary>
    public HashSet<string> Lost { get; } = [];

    /// <summary>The day of each entry, by its event ID.</summary>
    public Dictionary<Guid, DateOnly> VisitDays { get; } = [];

    public bool IsClosed { get; set; }

    public async Task OpenAsync()
    {
        var card = new
        {
            policy = "limited",
            max = Entries,
            validFor = new { days = 1 },
            isPass = true,
        };
        (await world.Staff.PutAsync(Event, new { name = "Club" })).Required();
        (await world.Staff.PutAsync($"{Event}/ticket-types/card", card)).Required();
    }

    public void Save(Person member, Card card) => Cards = Cards.SetItem(member, card);

    public bool Admits(Card card) => card.EntriesLeft > 0 && world.Now < card.End && !IsClosed;

    public void OnBackedUp() => _backedUp = (Cards, IsClosed);

    /// <remarks>A restore loses top-ups, entry rules and new cards. A replaced card stays revoked.</remarks>
    public void OnRestored()
    {
        Cards = _backedUp.Cards.Where(card => !Lost.Contains(card.Value.Id)).ToImmutableDictionary();
        IsClosed = _backedUp.IsClosed;
    }

    public async Task CheckAsync(Dictionary<string, string> facts)
    {
        foreach (var (member, card) in Cards)
        {
            var pass = await world.Staff.GetJsonAsync($"{card.Url}/pass");
            Invariant.Agree(
                "passes: the balance is what was bought less what was used",
                $"{member}'s card",
                ("the receipts", card.EntriesLeft),
                ("the desk", pass.Number("entriesLeft"))
            );
            Invariant.Agree(
                "passes: a card ends when its last receipt says",
                $"{member}'s card",
                ("the receipt", card.End),
                ("the desk", pass.Time("validityEnd"))
            );
            var answer = (await world.Staff.GetJsonAsync($"{card.Url}/admission")).Text("answer");
            Invariant.Holds(
                "passes: a card admits while it has entries and time left",
                Admits(card) == (answer is "admitted"),
                $"{answer}: {pass.ToJsonString()}"
            );
            facts[$"{member}: card"] = $"{pass["entriesLeft"]} of {pass["allowance"]} until {card.End:u}";
        }

        foreach (var id in Lost)
        {
            var reply = await world.Staff.GetAsync($"{Event}/certificates/{id}/admission");
            Invariant.Holds(
                "withdrawals: a replaced card stays revoked",
                reply.Status is HttpStatusCode.NotFound || reply.Json.Text("answer") is "revoked" or "unknown",
                $"{reply}"
            );
        }
    }
}
