using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>Staff delete the oldest recording of a meeting.</summary>
[Step(
    "privacy",
    "DELETE /api/meetings/{id}/recordings/{recordingId}",
    "DELETE /bbb/{slug}/meeting/{guid}/recordings/{recordingId}",
    Weight = 20
)]
internal sealed record DeleteRecording(Topic Topic, bool ViaPasserelle) : MeetingStep(Topic)
{
    protected override bool IsPossible(CentreWorld world, Booking booking) =>
        booking.Recordings is [var oldest, ..]
        && oldest.Text("state") is not ProcessRecordings.State
        && !world.IsPartnerFailing;

    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        var id = booking.Recordings[0].Text("id");
        var deleted = world.Servers.GetRecordingStates(booking).Count(state => state is BbbRecording.Deleted);
        booking.DeletableRecordings = Math.Max(booking.DeletableRecordings, deleted + 1);
        var reply = await world.Staff.DeleteAsync($"{booking.GetPath(ViaPasserelle)}/recordings/{id}");
        world.Expect(() =>
            Invariant.Holds(
                "withdrawals: a deleted recording is gone",
                !booking.Recordings.Exists(recording => recording.Text("id") == id),
                id
            )
        );
        return CentreWorld.Require(reply, isAllowed: true);
    }
}

/// <summary>BigBlueButton begins or finishes processing recordings, which it cannot delete meanwhile.</summary>
[Step("privacy", Weight = 15)]
internal sealed record ProcessRecordings(Topic Topic) : Step<CentreWorld>
{
    public const string State = "processing";

    protected override bool IsPossibleIn(CentreWorld world) =>
        world.Bookings.TryGetValue(Topic, out var booking)
        && world.Servers.GetRecordingStates(booking) is { Count: > 0 } states
        && !states.Contains(BbbRecording.Deleted);

    protected override Task<Outcome> RunInAsync(CentreWorld world)
    {
        var booking = world.Bookings[Topic];
        var next = world.Servers.GetRecordingStates(booking).Contains(State) ? BbbRecording.Published : State;
        foreach (var server in world.Servers.All)
        {
            server.Recordings.SetState(booking.Id, next);
        }

        return Task.FromResult(Outcome.Done);
    }
}

/// <summary>A guest or an outside host asks for their data to be erased.</summary>
[Step("privacy", Weight = 15)]
internal sealed record ErasePerson(Person Person) : Step<CentreWorld>
{
    protected override bool IsPossibleIn(CentreWorld world) => !Person.IsStaff() && FindLinks(world).Count > 0;

    protected override async Task<Outcome> RunInAsync(CentreWorld world)
    {
        var outcome = await world.EraseAsync(Person.GetName(), "meeting-participant");
        Invariant.Holds("views: a search finds a person's links", outcome is Outcome.Done, $"{Person}");
        foreach (var link in FindLinks(world))
        {
            link.End(Ending.Erased, world.Now);
            world.Announced.Add(link.Topic);
        }

        foreach (var booking in world.Bookings.Values.Where(booking => booking.Attendees.ContainsKey(Person.GetName())))
        {
            booking.Attendees = booking.Attendees.Remove(Person.GetName());
            if (Person.IsGuest() && !booking.Attendees.ContainsValue(true))
            {
                DoomRecordings(world, booking);
            }
        }

        return outcome;
    }

    /// <summary>"Erasing a guest deletes the recordings only if no other guest attended" (the guide).</summary>
    private static void DoomRecordings(CentreWorld world, Booking booking)
    {
        var count = world.Servers.GetRecordingStates(booking).Count;
        booking.DeletableRecordings = Math.Max(
            booking.DeletableRecordings,
            count + world.Servers.GetConferences(booking).Count
        );
        if (world.RestoredAt is null && world.Setup.Retention is not Retention.ShortRecordings)
        {
            booking.DoomedRecordings = Math.Max(booking.DoomedRecordings, count);
            booking.QuietSince = world.Now;
        }
    }

    private List<HeldLink> FindLinks(CentreWorld world) =>
        world.Links.FindAll(link => link.Person == Person && link.Ending is Ending.None or Ending.Revoked);
}

/// <summary>A whole meeting is erased, because its subject names a person.</summary>
[Step("privacy", Weight = 4)]
internal sealed record EraseMeeting(Topic Topic) : MeetingStep(Topic)
{
    protected override async Task<Outcome> RunAsync(CentreWorld world, Booking booking)
    {
        var outcome = await world.EraseAsync($"{Topic}", "meeting");
        booking.State = BookingState.Erased;
        booking.EndedAt = world.Now;
        booking.QuietSince = world.Now;
        booking.DeletableRecordings = int.MaxValue;
        booking.DoomedRecordings = world.RestoredAt is null ? int.MaxValue : 0;
        world.Links.FindAll(link => link.Topic == Topic).ForEach(link => link.End(Ending.Erased, world.Now));
        world.Expect(() =>
            Invariant.Holds(
                "meetings: ending disconnects everyone",
                world.IsPartnerFailing || !world.Servers.IsRunning(booking),
                $"{Topic}"
            )
        );
        return outcome;
    }
}
