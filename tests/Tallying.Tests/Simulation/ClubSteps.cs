using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>The club's desk issues a card.</summary>
[Step("passes", "POST /api/campaigns/{slug}/desk/members", Weight = 50)]
internal sealed record IssueCard(Person Person) : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) => !world.Club.Cards.ContainsKey(Person);

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        var member = new
        {
            requestId = Guid.NewGuid(),
            name = $"Member {(int)Person}",
            type = "card",
        };
        var reply = (await world.Staff.PostAsync($"{Club.Event}/desk/members", member)).Required();
        world.Club.Save(Person, new(reply.Json.Text("certificateId"), World.At(world.Today.AddDays(1))));
        return reply.Outcome;
    }
}

/// <summary>A step about a member's card.</summary>
internal abstract record CardStep(Person Person) : Step<FairWorld>
{
    protected sealed override bool IsPossibleIn(FairWorld world) =>
        world.Club.Cards.TryGetValue(Person, out var card) && IsPossibleWith(card);

    protected sealed override async Task<Outcome> RunInAsync(FairWorld world)
    {
        if (await ChangeAsync(world, world.Club.Cards[Person]) is not { } changed)
        {
            return Outcome.Refused;
        }

        world.Club.Save(Person, changed);
        return Outcome.Done;
    }

    protected virtual bool IsPossibleWith(Card card) => true;

    /// <summary>Returns the card as the member now expects it, or null after a refusal.</summary>
    protected abstract Task<Card?> ChangeAsync(FairWorld world, Card card);
}

/// <summary>A member shows the card at the desk.</summary>
[Step("passes", "POST /api/campaigns/{slug}/certificates/{certificateId}/check-in", Weight = 90)]
internal sealed record UseCard(Person Person) : CardStep(Person)
{
    protected override async Task<Card?> ChangeAsync(FairWorld world, Card card)
    {
        var eventId = Guid.NewGuid();
        var reply = (await world.Staff.PostAsync($"{card.Url}/check-in", new { eventId })).Required();
        var isAdmitted = reply.Json.Text("answer") is "admitted";
        Invariant.Holds(
            "passes: the desk admits as the balance says",
            isAdmitted == world.Club.Admits(card),
            $"{reply}"
        );
        world.Club.VisitDays[eventId] = world.Today;
        return isAdmitted ? card with { Visits = card.Visits.Add(eventId) } : null;
    }
}

/// <summary>Staff undo a member's last entry.</summary>
[Step("passes", "POST /api/campaigns/{slug}/certificates/{certificateId}/scans/{eventId}/undo", Weight = 40)]
internal sealed record UndoVisit(Person Person) : CardStep(Person)
{
    protected override bool IsPossibleWith(Card card) => !card.Visits.IsEmpty;

    protected override async Task<Card?> ChangeAsync(FairWorld world, Card card)
    {
        (await world.Staff.PostAsync($"{card.Url}/scans/{card.Visits[^1]}/undo")).Required();
        world.Past.MayCorrect(world.Club.VisitDays[card.Visits[^1]]);
        return card with { Visits = card.Visits.Remove(card.Visits[^1]) };
    }
}

/// <summary>What the desk adds to a card.</summary>
internal enum Extension
{
    OneEntry,
    Renewal,
    Deduction,
}

/// <summary>The desk tops up or renews a card, or deducts an entry.</summary>
[Step("passes", "PUT /api/campaigns/{slug}/certificates/{certificateId}/pass/extensions/{extensionId}", Weight = 50)]
internal sealed record ExtendCard(Person Person, Extension Extension) : CardStep(Person)
{
    protected override bool IsPossibleWith(Card card) => Extension is not Extension.Deduction || card.EntriesLeft > 0;

    protected override async Task<Card?> ChangeAsync(FairWorld world, Card card)
    {
        var renew = Extension is Extension.Renewal;
        int? entries = renew ? null : (Extension is Extension.OneEntry ? 1 : -1);
        var purchase = new Purchase(Guid.NewGuid(), entries ?? 0, card.End, renew);
        (await world.Staff.PutAsync($"{card.Url}/pass/extensions/{purchase.Id}", new { entries, renew })).Required();

        // The guide says that a renewal continues from the last day, or from today if the card has expired.
        var from = TimeZoneInfo.ConvertTime(card.End > world.Now ? card.End : world.Now, World.Zone);
        return card with
        {
            Purchases = card.Purchases.Add(purchase),
            End = renew ? World.At(DateOnly.FromDateTime(from.DateTime).AddDays(1)) : card.End,
        };
    }
}

/// <summary>The desk takes back a card's first or last purchase.</summary>
[Step(
    "passes",
    "POST /api/campaigns/{slug}/certificates/{certificateId}/pass/extensions/{extensionId}/undo",
    Weight = 60
)]
internal sealed record TakeBack(Person Person, bool First) : CardStep(Person)
{
    protected override bool IsPossibleWith(Card card) => !card.Purchases.IsEmpty;

    protected override async Task<Card?> ChangeAsync(FairWorld world, Card card)
    {
        var purchase = card.Purchases[First ? 0 : ^1];
        var reply = await world.Staff.PostAsync($"{card.Url}/pass/extensions/{purchase.Id}/undo");
        var isSuperseded = purchase.IsRenewal && card.Purchases.FindLast(other => other.IsRenewal) != purchase;
        Invariant.Holds("undo: only a later renewal keeps a purchase", reply.IsSuccess != isSuperseded, $"{reply}");
        return isSuperseded
            ? null
            : card with
            {
                Purchases = card.Purchases.Remove(purchase),
                End = purchase.IsRenewal ? purchase.FormerEnd : card.End,
            };
    }
}

/// <summary>Staff replace a lost card, which keeps its balance and period.</summary>
[Step("passes", "POST /api/campaigns/{slug}/certificates/{certificateId}/replace", Weight = 40)]
internal sealed record ReplaceCard(Person Person) : CardStep(Person)
{
    protected override async Task<Card?> ChangeAsync(FairWorld world, Card card)
    {
        var reply = (await world.Staff.PostAsync($"{card.Url}/replace")).Required();
        world.Club.Lost.Add(card.Id);
        return card with { Id = reply.Json.Text("id") };
    }
}

/// <summary>Staff close the club's entrance, or reopen it.</summary>
[Step(
    "passes",
    "POST /api/campaigns/{slug}/zones/{zone}/close",
    "POST /api/campaigns/{slug}/zones/{zone}/reopen",
    Weight = 15
)]
internal sealed record SwitchEntrance(bool Close) : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) => !world.Club.Cards.IsEmpty && world.Club.IsClosed != Close;

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        world.Club.IsClosed = Close;
        return (await world.Staff.PostAsync($"{Club.Event}/zones/main/{(Close ? "close" : "reopen")}"))
            .Required()
            .Outcome;
    }
}
