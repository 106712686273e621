using FsCheck;
using FsCheck.Fluent;

namespace Actors.ApiKit;

/// <summary>Random rules, and what offline doors did under them.</summary>
/// <param name="Zones">The rules of each of the <see cref="ZoneIds"/>.</param>
/// <param name="Steps">The events, in the order in which they happened.</param>
internal sealed record DoorHistory(RandomZone[] Zones, HistoryStep[] Steps)
{
    public const int DoorCount = 4;

    public static readonly string[] ZoneIds = ["main", "lounge"];

    /// <summary>The type of each ticket.</summary>
    public static readonly string[] TicketTypes = ["vip", "standard"];

    public static int GetZoneOf(int door) => door % ZoneIds.Length;

    public static bool IsSupervisor(int door) => door >= ZoneIds.Length;

    public static Gen<DoorHistory> CreateGenerator() =>
        from zones in CreateZoneGenerator().ArrayOf(ZoneIds.Length)
        from count in Gen.Choose(8, 24)
        from steps in CreateStepGenerator(count).ArrayOf(count)
        select new DoorHistory(zones, [.. steps.Select(step => AlignWithTarget(step, steps))]);

    public override string ToString() => JsonSerializer.Serialize(this);

    private static Gen<RandomZone> CreateZoneGenerator() =>
        from policy in Gen.Elements("afterExit", "afterExit", "once", "limited", "daily", "unlimited")
        from max in Gen.Choose(2, 3)
        from access in Gen.Choose(0, 7)
        select new RandomZone(policy, policy == "limited" ? max : null, IsVipOnly: access < 2, IsClosed: access == 1);

    private static Gen<HistoryStep> CreateStepGenerator(int stepCount) =>
        from answer in Gen.Elements("admitted", "admitted", "admitted", "left", "absent", "duplicate", "undo", "undo")
        from door in Gen.Choose(0, DoorCount - 1)
        from ticket in Gen.Choose(0, TicketTypes.Length - 1)
        from waived in Gen.Elements("", "", "", "duplicate", "wrong-type")
        from target in Gen.Choose(0, stepCount - 1)
        from uploadCount in Gen.Elements(1, 1, 1, 2)
        from uploads in Gen.Choose(0, 1_000).ArrayOf(uploadCount)
        select new HistoryStep(answer, door, ticket, waived, target, uploads);

    /// <summary>Gives an undo its target's ticket. Most undos also get its door, which makes them valid.</summary>
    private static HistoryStep AlignWithTarget(HistoryStep step, HistoryStep[] steps)
    {
        if (!step.IsUndo)
        {
            return step;
        }

        var target = steps[step.Target];
        return step with { Ticket = target.Ticket, Door = step.Door == 0 ? step.Door : target.Door };
    }
}

/// <summary>The rules of one zone.</summary>
internal sealed record RandomZone(string Policy, int? Max, bool IsVipOnly, bool IsClosed);

/// <summary>One event of a <see cref="DoorHistory"/>.</summary>
/// <param name="Answer">What the door said, or <c>undo</c>.</param>
/// <param name="Waived">The refusal that the door claims to override, or an empty string.</param>
/// <param name="Target">For an undo, the index of the step to cancel.</param>
/// <param name="Uploads">One sort key for each time that the event is uploaded.</param>
internal sealed record HistoryStep(string Answer, int Door, int Ticket, string Waived, int Target, int[] Uploads)
{
    public bool IsUndo => Answer == "undo";

    public bool IsExit => Answer is "left" or "absent";
}
