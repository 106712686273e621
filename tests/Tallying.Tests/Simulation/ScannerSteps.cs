using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>Staff take a right from the lent scanner, or give it back.</summary>
/// <remarks>This belongs to the operator's feature, because it is a restore that can undo a withdrawal.</remarks>
[Step("operator", "PATCH /api/campaigns/{slug}/readers/{readerId}", Weight = 8)]
internal sealed record SetRight(Right Right, bool Grant) : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) =>
        !world.Lent.IsEnded && world.Lent.Withdrawn.Contains(Right) == Grant;

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        var property = LentScanner.GetProperty(Right);
        var reply = (await world.Staff.PatchAsync(world.Lent.Url, new JsonObject { [property] = Grant })).Required();
        world.Lent.Withdrawn.SymmetricExceptWith([Right]);
        var reader = await world.Lent.FindAsync();
        Invariant.Holds("views: a change of a scanner shows", reader.Flag(property) == Grant, reader.ToJsonString());
        return reply.Outcome;
    }
}

/// <summary>Staff end the lent scanner, or reopen it.</summary>
[Step(
    "operator",
    "POST /api/campaigns/{slug}/readers/{readerId}/end",
    "POST /api/campaigns/{slug}/readers/{readerId}/reopen",
    Weight = 4
)]
internal sealed record SwitchScanner(bool End) : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) => world.Lent.IsEnded != End;

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        var reply = (await world.Staff.PostAsync($"{world.Lent.Url}/{(End ? "end" : "reopen")}")).Required();
        world.Lent.IsEnded = End;
        Invariant.Holds("views: a reopened scanner works", End || await world.Lent.WorksAsync(), $"{reply}");
        return reply.Outcome;
    }
}
