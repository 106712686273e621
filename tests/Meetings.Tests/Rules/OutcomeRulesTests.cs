namespace Actors.Meetings.Tests.Rules;

/// <summary>The meeting is from 10:00 to 10:30. The guest has link 1, and the host link 2.</summary>
public sealed class OutcomeRulesTests
{
    private static readonly DateTimeOffset s_start = new(2027, 6, 14, 10, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset s_evening = s_start.AddHours(8);

    /// <summary>Each observation is "who did what from when to when", in minutes from the start.</summary>
    public static TheoryData<string, MeetingOutcome> Cases =>
        new()
        {
            { "guest attended 0 20, host attended 5 20, both met 20 20", MeetingOutcome.Held },
            { "guest failed 0 2, guest attended 5 20, host attended 5 20, both met 20 20", MeetingOutcome.Held },
            { "guest joined 0 0, host joined 5 5", MeetingOutcome.CouldNotConnect },
            { "host attended 0 20, guest joined 5 5", MeetingOutcome.CouldNotConnect },
            { "guest attended 0 20, host joined 5 5", MeetingOutcome.CouldNotConnect },
            { "guest attended 0 5, host attended 10 20, guest joined 15 15", MeetingOutcome.CouldNotConnect },
            { "host attended 0 20, guest joined 5 5, polls failed-until 6 6", MeetingOutcome.Unknown },
            { "host attended 0 20, guest joined 5 5, polls failed-until 4 4", MeetingOutcome.CouldNotConnect },
            { "host attended 0 5, guest joined 5 5, staff closed 5 5", MeetingOutcome.Unknown },
            { "guest joined 0 0", MeetingOutcome.HostDidNotCome },
            { "guest joined 0 0, guest attended 0 5, host attended 15 20", MeetingOutcome.MissedEachOther },
            { "guest waited 0 5, guest saw-outage 5 6, guest waited 7 30", MeetingOutcome.HostDidNotCome },
            { "guest waited 0 5, guest saw-outage 5 6", MeetingOutcome.CouldNotConnect },
            { "guest saw-outage 5 6, guest waited 15 30", MeetingOutcome.HostDidNotCome },
            { "guest saw-outage 5 6, guest waited 45 46", MeetingOutcome.CouldNotConnect },
            { "guest waited 0 40, guest saw-outage 40 45", MeetingOutcome.HostDidNotCome },
            { "host saw-outage 0 1, host waited 2 30", MeetingOutcome.GuestDidNotCome },
            { "guest declined -60 -60, guest waited 0 30", MeetingOutcome.HostDidNotCome },
            { "guest declined -60 -60, visitor waited 0 30", MeetingOutcome.HostDidNotCome },
            { "guest declined -60 -60, guest waited 0 5, host attended 10 20", MeetingOutcome.MissedEachOther },
            { "guest waited -8 -6, guest declined -5 -5", MeetingOutcome.Cancelled },
            { "guest waited 0 30, staff cancelled 60 60", MeetingOutcome.HostDidNotCome },
            { "guest waited 0 40, host attended 40 60, guest attended 41 60, both met 60 60", MeetingOutcome.Held },
            { "host attended -120 -90, guest attended -120 -90, both met -90 -90", MeetingOutcome.Held },
            { "guest waited 0 10, guest failed 5 10", MeetingOutcome.CouldNotConnect },
            { "host failed 0 0, staff cancelled 5 5", MeetingOutcome.CouldNotConnect },
            { "guest joined 0 0, guest failed 0 0, host joined 1 1, host failed 1 1", MeetingOutcome.CouldNotConnect },
            { "staff cancelled -1440 -1440", MeetingOutcome.Cancelled },
            { "staff closed -1440 -1440", MeetingOutcome.Cancelled },
            { "both met -1440 -1440, staff cancelled -60 -60", MeetingOutcome.Cancelled },
            { "guest waited 0 20, staff cancelled 25 25", MeetingOutcome.Cancelled },
            { "guest declined -60 -60, host attended 0 10", MeetingOutcome.Cancelled },
            { "guest waited 0 10, host attended 15 20", MeetingOutcome.MissedEachOther },
            { "guest joined 0 0, host attended 15 20", MeetingOutcome.CouldNotConnect },
            { "guest attended 0 25, host attended 10 15", MeetingOutcome.MissedEachOther },
            { "host attended 0 10, guest attended 35 36, actors restarted 5 5", MeetingOutcome.MissedEachOther },
            { "guest waited -5 50", MeetingOutcome.HostDidNotCome },
            { "guest attended 0 20, host attended -40 -35", MeetingOutcome.HostDidNotCome },
            { "both met -1440 -1440, guest waited 0 30", MeetingOutcome.HostDidNotCome },
            { "guest unlinked 0 0, visitor waited 0 30", MeetingOutcome.HostDidNotCome },
            { "host attended 0 15, staff closed 15 15", MeetingOutcome.GuestDidNotCome },
            { "host attended 0 15, guest waited -50 -45", MeetingOutcome.GuestDidNotCome },
            { "host attended 0 15, guest waited 40 45", MeetingOutcome.GuestDidNotCome },
            { "", MeetingOutcome.NoOneCame },
            { "both met -10000 -10000", MeetingOutcome.NoOneCame },
            { "both met -10000 -10000, guest declined -60 -60", MeetingOutcome.Cancelled },
            { "both met -10000 -10000, staff closed -9000 -9000", MeetingOutcome.Held },
            { "guest failed -30 -30", MeetingOutcome.NoOneCame },
            { "host waited 0 10, guest unreached 0 0", MeetingOutcome.Unknown },
            { "guest unreached 0 0", MeetingOutcome.Unknown },
            { "guest waited 0 10, guest unreached 0 0", MeetingOutcome.HostDidNotCome },
            { "host waited 0 10, host unreached 0 0", MeetingOutcome.GuestDidNotCome },
            { "host waited 0 10, guest joined 1 1, guest claims-refusal 1 1", MeetingOutcome.CouldNotConnect },
            { "host waited 0 10, guest claims-refusal 5 5", MeetingOutcome.GuestDidNotCome },
            { "host joined 5 5, guest claims-refusal 5 5", MeetingOutcome.GuestDidNotCome },
            { "guest joined -30 -30, host waited 0 10, guest claims-refusal 5 5", MeetingOutcome.GuestDidNotCome },
            { "guest waited 0 10, host claims-refusal 5 5", MeetingOutcome.HostDidNotCome },
            { "actors restarted 5 5", MeetingOutcome.Unknown },
            { "guest waited 0 50, actors restarted 5 5", MeetingOutcome.Unknown },
            { "host attended 0 15, guest unlinked 0 0", MeetingOutcome.Unknown },
            { "host attended 0 15, guest revoked 5 5", MeetingOutcome.Unknown },
        };

    [Theory]
    [MemberData(nameof(Cases))]
    public void Find_AfterTheMeeting_IsTheFirstOutcomeThatFits(string observed, MeetingOutcome expected) =>
        Assert.Equal(expected, Find(Build(observed), s_evening));

    [Theory]
    [MemberData(nameof(Cases))]
    public void KeepOutcome_AfterAnyDeletion_IsTheSameOrUnknown(string observed, MeetingOutcome expected)
    {
        var state = Build(observed);
        MeetingState[] rests =
        [
            Erase(state, 1),
            Erase(state, 2),
            MeetingRules.ExpireRecordingsAndAttendance(state, s_evening),
        ];

        foreach (var rest in rests)
        {
            var kept = new OutcomeRules(state, TimeZoneInfo.Utc).KeepOutcome(rest, s_evening);
            Assert.Contains(Find(kept, s_evening), (MeetingOutcome?[])[expected, MeetingOutcome.Unknown]);
        }
    }

    [Theory]
    [MemberData(nameof(Cases))]
    public void FindCounted_AfterAnyDeletion_IsStillTheOutcome(string observed, MeetingOutcome expected)
    {
        var observedState = Build(observed);
        var state = observedState with { Evidence = observedState.Evidence with { Announced = expected } };
        var rules = new OutcomeRules(state, TimeZoneInfo.Utc);

        var erased = rules.KeepOutcome(Erase(state, 1), s_evening);
        var expired = rules.KeepOutcomeAfterExpiry(
            MeetingRules.ExpireRecordingsAndAttendance(state, s_evening),
            s_evening
        );

        Assert.Equal(expected, new OutcomeRules(erased, TimeZoneInfo.Utc).FindCounted(s_evening));
        Assert.Equal(expected, Find(expired, s_evening));
    }

    [Theory]
    [InlineData("", 31, 40, true)]
    [InlineData("", 20, 1440, false)]
    [InlineData("guest waited 0 20", 20, 1440, true)]
    [InlineData("guest waited 0 10", 10, 60, false)]
    [InlineData("guest waited 0 35", 35, 40, false)]
    [InlineData("guest waited -8 -5", -5, 1440, false)]
    [InlineData("both met -5 -5", -4, 1440, true)]
    [InlineData("both met -1440 -1440", -60, 1440, false)]
    public void IsEndedByMove_AtSomeMinute_IsTrueIfTheDateHasHappened(
        string observed,
        int now,
        int start,
        bool expected
    )
    {
        var rules = new OutcomeRules(Build(observed), TimeZoneInfo.Utc);

        Assert.Equal(expected, rules.IsEndedByMove(s_start.AddMinutes(start), s_start.AddMinutes(now)));
    }

    [Fact]
    public void KeepOutcome_HostErasedDuringTheMeeting_DoesNotBecomeAnAbsence()
    {
        var state = Build("host attended 0 5, guest waited 10 20");

        var kept = new OutcomeRules(state, TimeZoneInfo.Utc).KeepOutcome(Erase(state, 2), s_start.AddMinutes(25));

        Assert.Equal(MeetingOutcome.Unknown, Find(kept, s_evening));
    }

    [Theory]
    [InlineData("", 29, false)]
    [InlineData("", 30, true)]
    [InlineData("guest waited 0 50", 51, false)]
    [InlineData("guest waited 0 50", 53, true)]
    [InlineData("guest waited 0 91", 91, true)]
    [InlineData("guest waited 0 10, staff closed 10 10", 10, true)]
    public void Find_AroundTheEnd_WaitsForThoseWhoAreStillThere(string observed, int minute, bool isOver) =>
        Assert.Equal(isOver, Find(Build(observed), s_start.AddMinutes(minute)) is not null);

    [Fact]
    public void Find_MeetingWithoutAnEnd_HasNoOutcomeUntilItIsClosed()
    {
        var state = Build("both met 0 0", metadata: "{}");
        var closed = MeetingRules.Close(state, cancel: false, presence: null, TimeZoneInfo.Utc, s_evening);

        Assert.Null(Find(state, s_evening.AddYears(1)));
        Assert.Equal(MeetingOutcome.Held, Find(closed, s_evening));
    }

    [Fact]
    public void Add_ReportsOfAnOpenPage_BecomeOneWaitUntilAPause()
    {
        int[] seconds = [0, 15, 30, 45, 60, 120, 600, 615];

        var evidence = seconds
            .Select(second => s_start.AddSeconds(second))
            .Aggregate(MeetingEvidence.None, (known, at) =>
                known.Add(new(1, MeetingRole.User, VisitKind.Waited, at, at))
            );

        var periods = evidence.Visits.Select(visit =>
            ((visit.From - s_start).TotalSeconds, (visit.Until - s_start).TotalSeconds)
        );
        Assert.Equal([(0, 120), (600, 600)], periods);
    }

    private static MeetingOutcome? Find(MeetingState state, DateTimeOffset now) =>
        new OutcomeRules(state, TimeZoneInfo.Utc).Find(now);

    private static MeetingState Erase(MeetingState state, int number) =>
        state with
        {
            Links = state.Links.FindAll(link => link.Number != number),
            Attendance = [.. state.GetAttendance().Where(entry => entry.LinkId != $"{number}")],
            Evidence = state.Evidence.Without(visit => visit.Link == number),
        };

    private static MeetingState Build(
        string observed,
        string metadata = """{"start":"2027-06-14T10:00:00Z","duration":30}"""
    )
    {
        var created = s_start.AddDays(-7);
        var content = new MeetingDefinition("visio", "1", "Housing", [], [], [], null, null, metadata, null, null);
        var state = new MeetingState
        {
            Meeting = MeetingRules.Create(new(content, "https://example.org"), created),
            Evidence = MeetingEvidence.None with { WasReachable = true },
        };
        foreach (var role in (MeetingRole[])[MeetingRole.User, MeetingRole.Agent])
        {
            var link = new LinkDefinition($"{role}", role, $"{role}", null, null, IsSingle: false, null, null, "en");
            var added = LinkRules.Create(
                state,
                new(link, Invites: false, "https://example.org"),
                account: null,
                created
            );
            state = state with { Links = [.. state.Links, added], LastLink = added.Number };
        }

        var seen = observed.Split(", ", StringSplitOptions.RemoveEmptyEntries).Aggregate(state, Apply);
        return CheckJoins(seen, answeredSince: created);
    }

    private static MeetingState CheckJoins(MeetingState state, DateTimeOffset answeredSince) =>
        JoinChecks.Check(state, answeredSince, TimeSpan.FromSeconds(3), s_evening);

    private static MeetingState Apply(MeetingState state, string observation)
    {
        var words = observation.Split(' ');
        var from = s_start.AddMinutes(int.Parse(words[2], CultureInfo.InvariantCulture));
        var until = s_start.AddMinutes(int.Parse(words[3], CultureInfo.InvariantCulture));
        var isHost = words[0] is "host";
        var link = Array.IndexOf(["visitor", "guest", "host"], words[0]);
        var evidence = state.Evidence;
        var entry = new AttendanceEntry(
            Guid.NewGuid(),
            $"{link}",
            words[0],
            isHost,
            from,
            until,
            until - from,
            IsPresent: false
        );
        return words[1] switch
        {
            "waited" => Visit(VisitKind.Waited),
            "joined" => Visit(VisitKind.Joined),
            "failed" => Visit(VisitKind.FailedJoin),
            "saw-outage" => Visit(VisitKind.WaitedInOutage),
            "failed-until" => CheckJoins(state, answeredSince: until),
            "claims-refusal" => Visit(VisitKind.ReportedRefusal),
            "attended" => state with { Attendance = [.. state.GetAttendance(), entry] },
            "met" => state with { Evidence = evidence with { LastMet = until } },
            "unreached" => state with { Evidence = evidence with { Unreached = [link] } },
            "restarted" => state with { Evidence = evidence with { WasReachable = false } },
            "declined" => state.WithLink(state.Links[0] with { Declined = from }),
            "revoked" => state.WithLink(state.Links[0].Revoke(from)),
            "unlinked" => state with { Links = [state.Links[1]] },
            _ => MeetingRules.Close(state, words[1] is "cancelled", presence: null, TimeZoneInfo.Utc, from),
        };

        MeetingState Visit(VisitKind kind) =>
            state with
            {
                Evidence = evidence.Add(new(link, isHost ? MeetingRole.Agent : MeetingRole.User, kind, from, until)),
            };
    }
}
