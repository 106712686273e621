namespace Actors.Migrations;

/// <summary>Gives evidence to the meetings of 2.2 and earlier, which stored only their attendance.</summary>
/// <remarks>
/// A meeting that is over keeps the outcome that 2.3 showed. It was not observed throughout, so it claims no absence.
/// That outcome counts as announced, so that no webhook event is sent about it.
/// </remarks>
[Step("3.0", "211-meetings-evidence")]
internal sealed class MeetingEvidenceStep : IStep
{
    public void Run(StoredData data)
    {
        var starts = data.Stream("SELECT id, starts FROM meeting WHERE starts IS NOT NULL")
            .ToDictionary(
                row => $"meeting:{row.Get<string>("id")}",
                row => row.Get<DateTimeOffset?>("starts"),
                StringComparer.Ordinal
            );
        data.States.Update("meeting", state =>
        {
            if (state.Json["Evidence"] is not null)
            {
                return false;
            }

            // An erased meeting has a state too.
            state.Json["Evidence"] = state.Json["Meeting"] is { } meeting
                ? Describe(state.Json, Hours.Of(meeting, starts.GetValueOrDefault(state.Key)), data.Now)
                : CreateEmptyEvidence();
            return true;
        });
    }

    private static JsonObject CreateEmptyEvidence() => new() { ["Visits"] = new JsonArray() };

    private static JsonObject Describe(JsonObject state, Hours hours, DateTimeOffset now)
    {
        var hosts = ListStays(state, hours, isHost: true);
        var guests = ListStays(state, hours, isHost: false);

        // Only each person's first and last time is known, so times that overlap count as a meeting.
        var partings =
            from host in hosts
            from guest in guests
            where host.From <= guest.Until && guest.From <= host.Until
            select (DateTimeOffset?)(host.Until < guest.Until ? host.Until : guest.Until);
        var lastMet = partings.Max();

        var evidence = CreateEmptyEvidence();
        evidence["LastMet"] = lastMet;
        if (hours.End <= now)
        {
            var haveBothCome = hosts.Count > 0 && guests.Count > 0;
            evidence["WasReachable"] = false;
            evidence["Announced"] = lastMet is null ? GetOutcomeIfNotHeld(state, hours, haveBothCome) : "Held";
        }

        return evidence;
    }

    /// <remarks>No guest can have declined, because such a meeting did not offer it.</remarks>
    private static string GetOutcomeIfNotHeld(JsonObject state, Hours hours, bool haveBothCome)
    {
        var meeting = state["Meeting"]!;
        if ((bool?)meeting["IsCancelled"] is true || (DateTimeOffset?)meeting["Closed"] < hours.Start)
        {
            return "Cancelled";
        }

        return haveBothCome ? "MissedEachOther" : "Unknown";
    }

    /// <summary>Returns who was there between ten minutes before the start and an hour after the end.</summary>
    private static List<Stay> ListStays(JsonObject state, Hours hours, bool isHost) =>
        [
            .. from entry in state["Attendance"]?.AsArray() ?? []
            where (bool)entry["IsModerator"]! == isHost
            let stay = new Stay((DateTimeOffset)entry["FirstSeen"]!, (DateTimeOffset)entry["LastSeen"]!)
            where stay.Until >= hours.Start.AddMinutes(-10) && !(stay.From > hours.End?.AddHours(1))
            select stay,
        ];

    private sealed record Stay(DateTimeOffset From, DateTimeOffset Until);

    /// <summary>When a meeting takes place, by the rules of 2.3.</summary>
    /// <param name="End">The planned end or the closing, whichever is earlier. Null if the meeting has neither.</param>
    private sealed record Hours(DateTimeOffset Start, DateTimeOffset? End)
    {
        private const int DefaultMinutes = 30;
        private const int MaxMinutes = 100_000;

        /// <summary>A later time stands for "never".</summary>
        private const int MaxYear = 2999;

        /// <param name="listedStart">The start in the list of meetings, or null if the list has none.</param>
        public static Hours Of(JsonNode meeting, DateTimeOffset? listedStart)
        {
            var content = meeting["Content"]!;
            var notBefore = (DateTimeOffset?)content["NotBefore"];
            using var document = JsonDocument.Parse((string)content["Metadata"]!);
            var metadata = document.RootElement;

            // A start in the metadata may be a local time, which the list has in the installation's time zone.
            var written = ReadStart(metadata);
            var hasPlannedStart = written is not null || (listedStart is not null && listedStart != notBefore);
            var start = listedStart ?? written ?? notBefore;
            var minutes = ReadMinutes(metadata) ?? (hasPlannedStart ? DefaultMinutes : null);

            var plannedEnd =
                start?.Year <= MaxYear && minutes is not null
                    ? start.Value.AddMinutes(minutes.Value)
                    : (DateTimeOffset?)content["NotAfter"];
            var end = new[] { plannedEnd, (DateTimeOffset?)meeting["Closed"] }.Min();
            return new(
                start > DateTimeOffset.UnixEpoch ? start.Value : (DateTimeOffset)meeting["Created"]!,
                end?.Year <= MaxYear ? end : null
            );
        }

        private static DateTimeOffset? ReadStart(JsonElement metadata)
        {
            // Only ISO 8601 counts. Any other text, such as 14/06/2027, is no start.
            var text = ReadText(metadata, "start").Trim();
            return
                text is [_, _, _, _, '-', _, _, '-', ..]
                && DateTimeOffset.TryParse(
                    text,
                    CultureInfo.InvariantCulture,
                    DateTimeStyles.AssumeUniversal,
                    out var time
                )
                && time >= DateTimeOffset.UnixEpoch
                && time.Year <= MaxYear
                ? time
                : null;
        }

        private static double? ReadMinutes(JsonElement metadata) =>
            double.TryParse(
                ReadText(metadata, "duration"),
                NumberStyles.AllowDecimalPoint,
                CultureInfo.InvariantCulture,
                out var minutes
            ) && minutes is > 0 and < MaxMinutes
                ? minutes
                : null;

        private static string ReadText(JsonElement metadata, string name) =>
            metadata.TryGetProperty(name, out var value) ? value.ToString() : "";
    }
}
