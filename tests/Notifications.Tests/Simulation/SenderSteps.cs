using Actors.ApiKit.Simulation;

namespace Actors.Notifications.Tests.Simulation;

/// <summary>The portal cancels one of its messages, which works only until it is sent.</summary>
[Step("recall", "POST /api/notifications/{id}/cancel")]
internal sealed record Cancel(Which Which) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => Find(world) is not null;

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var message = Find(world)!;
        var reply = await world.Staff.PostAsync($"/api/notifications/{message.Id}/cancel");
        Invariant.Holds(
            "notifications: exactly the scheduled messages can be cancelled",
            reply.IsSuccess == message.IsScheduled,
            $"{message}: {reply}"
        );
        world.Ledger.Save(message with { IsStopped = reply.IsSuccess });
        return reply.Outcome;
    }

    private Message? Find(TownWorld world) =>
        world.Ledger.FindMessages(message => message is { Id: not null, IsStopped: false }).Pick(Which);
}

/// <summary>The portal gives one of its messages another text and time, which works only until it is sent.</summary>
[Step("recall", "PUT /api/notifications/{id}")]
internal sealed record Replace(Which Which, Timing Timing, Lifetime Lifetime) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => Find(world) is not null;

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var earlier = Find(world)!;
        var message = MessageSteps.Draft(world, earlier.To, earlier.Sender, Timing, Lifetime) with
        {
            Id = earlier.Id,
            Number = earlier.Number,
        };
        var reply = await world.Staff.PutAsync($"/api/notifications/{message.Id}", message.ToRequest());
        Invariant.Holds(
            "notifications: exactly the scheduled messages can be replaced",
            reply.IsSuccess == earlier.IsScheduled,
            $"{earlier}: {reply}"
        );
        if (reply.IsSuccess)
        {
            await world.NoteAsync(message, earlier.Reference);
        }

        return reply.Outcome;
    }

    /// <remarks>The recipients stay, because the ledger cannot tell what a restore then keeps of an erasure.</remarks>
    private Message? Find(TownWorld world) =>
        world
            .Ledger.FindMessages(message =>
                message is { Id: not null, To: not Audience.ToBoth } && world.CanAddress(message.To)
            )
            .Pick(Which);
}
