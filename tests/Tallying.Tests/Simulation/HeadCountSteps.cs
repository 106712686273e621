using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>
/// Staff open a head count for a fire drill, and read its list. No one is counted there, because the other invariants
/// assume that all scans are in the main zone.
/// </summary>
[Step("doors", Weight = 15)]
internal sealed record StartFireDrill : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) => world.Doors.Passages.Count > 0;

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        var yard = $"{FairWorld.Event}/zones/yard";
        var created = (await world.Staff.PutAsync(yard, new { name = "Yard", headCount = true })).Required();
        if (created.Outcome is not Outcome.Done)
        {
            return created.Outcome;
        }

        var count = await world.Staff.ListAsync($"{yard}/roll");
        var building = await world.Staff.ListAsync($"{FairWorld.Event}/zones/main/roll");

        Invariant.Agree(
            "check-in: a head count misses exactly those who are present",
            "missing",
            ("the head count", ListIds(count, "missing")),
            ("the main zone", ListIds(building, "present"))
        );
        Invariant.Agree(
            "check-in: a head count hides no one who is not checked out",
            "not checked out",
            ("the head count", ListIds(count, "not-checked-out")),
            ("the main zone", ListIds(building, "not-checked-out"))
        );
        Invariant.Agree(
            "check-in: a head count lists apart those who never came or have left",
            "away",
            ("the head count", ListIds(count, "away")),
            ("the main zone", ListIds(building, "missing"))
        );
        return Outcome.Done;
    }

    private static string ListIds(List<JsonNode> roll, string state) =>
        string.Join(' ', roll.Where(line => line.Text("rollState") == state).Select(line => line.Text("id")).Order());
}
