using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>Checks that an outcome blames no one who came, or whom Actors could not have seen.</summary>
internal sealed class OutcomeInvariants(CentreWorld world)
{
    public async Task CheckAsync(Step? step)
    {
        var listed = await world.Staff.ListAsync("/api/meetings");
        foreach (var booking in world.Bookings.Values.Where(booking => booking.Exists))
        {
            var outcome = (await world.Staff.GetJsonAsync(booking.GetPath())).Text("outcome");
            var evidence =
                $"{booking.Topic} starts at {booking.Start:u}, it is {world.Now:u}, and the outcome is '{outcome}'.";
            var end = new[] { booking.End, booking.EndedAt }.Min();
            var isSettled = !booking.IsOpen || world.Now > booking.End.AddHours(1) + World.Margin;
            Invariant.Holds(
                "outcomes: a meeting has none before it is over",
                outcome is "" || world.Now >= end,
                evidence
            );
            Invariant.Holds("outcomes: a past meeting has one", outcome is not "" || !isSettled, evidence);
            if (isSettled || world.Now < end)
            {
                var row = listed.Single(candidate => candidate.Text("id") == booking.Id);
                Invariant.Agree(
                    "views: the list has the meeting's outcome",
                    $"{booking.Topic}",
                    ("its page", outcome),
                    ("the list", row.Text("outcome"))
                );
            }

            var isBlind =
                step is Restart or Restore
                || (step is not KeepAppointment && world.Now - world.StepBeganAt > 2 * World.Margin);
            if (
                isBlind
                && world.Now > booking.Start + (2 * World.Margin)
                && world.StepBeganAt < end - (2 * World.Margin)
            )
            {
                booking.UnwatchedStart = booking.Start;
            }

            CheckAbsence(booking, outcome, evidence);
            var changesNothing =
                step is ErasePerson or Wait or WaitUntil or Restart or Deactivate
                || (step is JoinStep && world.StepBeganAt > booking.End.AddHours(13));
            Invariant.Holds(
                "outcomes: erasure, retention, time and later calls leave it as it is, or make it unknown",
                !changesNothing || booking.Outcome is "" || outcome == booking.Outcome || outcome is "unknown",
                $"It was '{booking.Outcome}'. {evidence}"
            );
            booking.Outcome = outcome;
        }
    }

    private void CheckAbsence(Booking booking, string outcome, string evidence)
    {
        var blamesGuest = outcome is "guestDidNotCome" or "noOneCame";
        var blamesHost = outcome is "hostDidNotCome" or "noOneCame";
        Invariant.Holds(
            "outcomes: a person who came is not called absent",
            !(blamesGuest && booking.GuestCameTo == booking.Start)
                && !(blamesHost && booking.HostCameTo == booking.Start),
            evidence
        );
        Invariant.Holds(
            "outcomes: a guest whose invitation never arrived is not called absent",
            !blamesGuest || world.RestoredAt is not null || !world.Links.Exists(IsUninformedGuest),
            evidence
        );
        Invariant.Holds(
            "outcomes: absence is claimed only for a time that Actors watched",
            !(blamesGuest || blamesHost) || booking.UnwatchedStart != booking.Start,
            evidence
        );

        bool IsUninformedGuest(HeldLink link) =>
            link is { IsActive: true, CalendarUid: null }
            && link.Topic == booking.Topic
            && link.Person.IsGuest()
            && link.InvitedAt < booking.Start;
    }
}
