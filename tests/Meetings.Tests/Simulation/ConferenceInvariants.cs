using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>Compares attendance and recordings with what happened on the BigBlueButton servers.</summary>
internal sealed class ConferenceInvariants(CentreWorld world, Dictionary<string, string> facts)
{
    public async Task CheckAsync()
    {
        foreach (var booking in world.Bookings.Values)
        {
            var conferences = world.Servers.GetConferences(booking);
            if (
                world.IsPartnerFailing
                || conferences.Count > 0
                || world.Servers.GetRecordingStates(booking).Contains(ProcessRecordings.State)
            )
            {
                booking.QuietSince = world.Now;
            }

            CheckDeletions(booking);
            facts[$"{booking.Topic}: participants"] = Join(
                world.Servers.GetParticipants(booking).Select(person => person.Name)
            );

            // A restore loses the choice of a server, like any other change after the backup.
            var knowsServers = world.RestoredAt is null || !world.Setup.HasPool;
            if (booking.Exists && knowsServers && !world.IsPartnerFailing)
            {
                Invariant.Holds(
                    "meetings: one ID is one meeting",
                    conferences.Count(conference => conference.IsRunning) <= 1,
                    $"{booking.Topic} runs on two servers."
                );
                await CheckAttendanceAsync(booking);
                await CheckRecordingsAsync(booking);
            }
        }
    }

    private static string Join(IEnumerable<string> names) =>
        string.Join(", ", names.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));

    private async Task CheckAttendanceAsync(Booking booking)
    {
        var attendance = await world.Staff.GetJsonAsync($"{booking.GetPath()}/attendance");
        var present = world.Servers.GetParticipants(booking).ConvertAll(person => person.Name);
        Invariant.Agree(
            "views: the attendees are those in the conference",
            $"{booking.Topic}",
            ("BigBlueButton", Join(present)),
            ("the API", Join(attendance.Items("attendees").Select(person => person.Text("name"))))
        );

        var history = attendance.Items("history");
        var names = history.ConvertAll(entry => entry.Text("name"));
        facts[$"{booking.Topic}: attendance"] = Join(names);
        if (world.RestoredAt is not null)
        {
            return;
        }

        var evidence =
            $"{Join(booking.Attendees.Keys)} joined, and {Join(present)} are there: {attendance.ToJsonString()}";
        var mayHaveExpired =
            world.Setup.Retention is Retention.ShortRecordings && world.Now > world.Setup.FirstStart.AddHours(23);
        Invariant.Holds(
            "withdrawals: the attendance has no erased person",
            names.TrueForAll(booking.Attendees.ContainsKey),
            evidence
        );
        Invariant.Holds(
            "views: the attendance has everyone who joined",
            mayHaveExpired || booking.Attendees.Keys.All(names.Contains),
            evidence
        );
        Invariant.Holds(
            "views: the attendance knows who is present",
            Join(history.Where(entry => entry.Flag("isPresent")).Select(entry => entry.Text("name")))
                == Join(present.Where(booking.Attendees.ContainsKey)),
            evidence
        );
        foreach (var entry in history)
        {
            var span = entry.Time("lastSeen") - entry.Time("firstSeen");
            var isOverdue =
                world.Setup.Retention is Retention.ShortRecordings
                && world.Now > entry.Time("lastSeen") + CentreWorld.RetentionDelay;
            Invariant.Holds(
                "views: nobody attends for longer than they were there",
                entry.Number("durationSeconds") <= span?.TotalSeconds + 1,
                evidence
            );
            Invariant.Holds(
                "views: the attendance knows the hosts",
                entry.Flag("isModerator") != booking.Attendees[entry.Text("name")],
                evidence
            );
            Invariant.Holds("retention: expired attendance is deleted", !isOverdue, evidence);
        }
    }

    private async Task CheckRecordingsAsync(Booking booking)
    {
        var before = booking.Recordings;
        booking.Recordings = await world.Staff.ListAsync($"{booking.GetPath()}/recordings");
        Invariant.Agree(
            "views: every recording is listed",
            $"{booking.Topic}",
            (
                "BigBlueButton",
                world.Servers.GetRecordingStates(booking).Count(state => state is not BbbRecording.Deleted)
            ),
            ("the API", booking.Recordings.Count)
        );
        if (world.Setup.Retention is not Retention.ShortRecordings)
        {
            return;
        }

        var gone = before.Where(old => !booking.Recordings.Exists(recording => recording.Text("id") == old.Text("id")));
        var early = gone.Count(recording => world.Now < recording.Time("started")?.AddDays(1));
        Invariant.Holds(
            "retention: a recording is kept for its period",
            early <= booking.DeletableRecordings,
            $"{booking.Topic}"
        );
        Invariant.Holds(
            "retention: an expired recording is deleted",
            booking.Recordings.Count == 0
                || world.RestoredAt is not null
                || world.Now < booking.QuietSince + CentreWorld.RetentionDelay,
            $"{booking.Topic} has been quiet since {booking.QuietSince:u}."
        );
    }

    private void CheckDeletions(Booking booking)
    {
        var states = world.Servers.GetRecordingStates(booking);
        var deleted = states.Count(state => state is BbbRecording.Deleted);
        var evidence = $"{booking.Topic}: {string.Join(", ", states)}";
        facts[$"{booking.Topic}: recordings"] = $"{deleted} of {states.Count} deleted";
        Invariant.Holds(
            "bystanders: a recording is deleted only for a reason",
            deleted <= booking.DeletableRecordings || world.Setup.Retention is Retention.ShortRecordings,
            evidence
        );
        Invariant.Holds(
            "withdrawals: erased and expired recordings are deleted",
            deleted >= Math.Min(booking.DoomedRecordings, states.Count)
                || world.Now < booking.QuietSince + CentreWorld.DeletionDelay,
            evidence
        );
    }
}
