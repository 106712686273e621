namespace Actors.Tallying.Tests.Api;

/// <summary>
/// Pins the <c>outcome</c> of every combination of type, answer and effect that the log can hold. The expected words are
/// those that the API has always sent. Other people's clients depend on them.
/// </summary>
public sealed class ScanOutcomesTests
{
    private static readonly Dictionary<ScanAnswer, string> s_refusals = new()
    {
        [ScanAnswer.Revoked] = "revoked",
        [ScanAnswer.Blocked] = "revoked",
        [ScanAnswer.Expired] = "expired",
        [ScanAnswer.Early] = "early",
        [ScanAnswer.WrongType] = "foreign",
        [ScanAnswer.WrongTime] = "early",
        [ScanAnswer.Closed] = "early",
        [ScanAnswer.Duplicate] = "duplicate",
        [ScanAnswer.Full] = "early",
        [ScanAnswer.Declined] = "early",
        [ScanAnswer.Unknown] = "unknown",
        [ScanAnswer.Foreign] = "foreign",
        [ScanAnswer.Forged] = "forged",
        [ScanAnswer.Direction] = "absent",
    };

    public static TheoryData<ScanAnswer> Refusals =>
        [.. Enum.GetValues<ScanAnswer>().Where(answer => answer.IsRefusal())];

    public static TheoryData<ScanAnswer> Objections =>
        [.. Enum.GetValues<ScanAnswer>().Where(answer => answer is >= ScanAnswer.Revoked and <= ScanAnswer.Closed)];

    [Theory]
    [InlineData(TallyEventType.Seen, ScanAnswer.Admitted, ScanEffect.CheckedIn, "first")]
    [InlineData(TallyEventType.Exit, ScanAnswer.Left, ScanEffect.CheckedOut, "left")]
    [InlineData(TallyEventType.Exit, ScanAnswer.Left, ScanEffect.None, "absent")]
    [InlineData(TallyEventType.Exit, ScanAnswer.Absent, ScanEffect.CheckedOut, "left")]
    [InlineData(TallyEventType.Exit, ScanAnswer.Absent, ScanEffect.None, "absent")]
    [InlineData(TallyEventType.Exit, ScanAnswer.Unconfirmed, ScanEffect.CheckedOut, "left")]
    [InlineData(TallyEventType.Exit, ScanAnswer.Unconfirmed, ScanEffect.None, "absent")]
    [InlineData(TallyEventType.Exit, ScanAnswer.Unknown, ScanEffect.None, "unknown")]
    [InlineData(TallyEventType.Exit, ScanAnswer.Foreign, ScanEffect.None, "foreign")]
    [InlineData(TallyEventType.Refused, ScanAnswer.Unconfirmed, ScanEffect.None, "unchanged")]
    [InlineData(TallyEventType.Reorder, null, ScanEffect.Conflict, "duplicate")]
    [InlineData(TallyEventType.Undo, null, ScanEffect.CheckInUndone, "undone")]
    [InlineData(TallyEventType.Undo, null, ScanEffect.CheckOutUndone, "reinstated")]
    [InlineData(TallyEventType.Undo, null, ScanEffect.None, "unchanged")]
    [InlineData(TallyEventType.Undo, null, ScanEffect.AwaitingTarget, "unknown")]
    [InlineData(TallyEventType.Undo, null, ScanEffect.Rejected, "unknown")]
    [InlineData(TallyEventType.Undo, null, ScanEffect.WrongCampaign, "foreign")]
    [InlineData(TallyEventType.Resolve, null, ScanEffect.ConflictResolved, "resolved")]
    [InlineData(TallyEventType.Resolve, null, ScanEffect.Rejected, "unknown")]
    [InlineData(TallyEventType.Resolve, null, ScanEffect.WrongCampaign, "foreign")]
    [InlineData(TallyEventType.Seen, null, ScanEffect.Rejected, "unknown")]
    [InlineData(TallyEventType.Exit, null, ScanEffect.Rejected, "unknown")]
    [InlineData(TallyEventType.Refused, null, ScanEffect.Rejected, "unknown")]
    [InlineData(TallyEventType.Revoked, null, ScanEffect.None, "revoked")]
    public void Format_Event_HasTheWordOfTheProtocol(
        TallyEventType type,
        ScanAnswer? answer,
        ScanEffect effect,
        string expected
    ) => Assert.Equal(expected, Format(type, answer, effect));

    [Theory]
    [MemberData(nameof(Refusals))]
    public void Format_RefusalByTheApiOrTheDoor_HasTheClosestWord(ScanAnswer refusal)
    {
        Assert.Equal(s_refusals[refusal], Format(TallyEventType.Seen, refusal, ScanEffect.None));
        Assert.Equal(s_refusals[refusal], Format(TallyEventType.Refused, refusal, ScanEffect.None));
    }

    [Theory]
    [MemberData(nameof(Objections))]
    public void Format_EntryAdmittedDespiteAnObjection_HasTheWordOfThatRefusal(ScanAnswer objection) =>
        Assert.Equal(s_refusals[objection], FormatAdmitted(ScanEffect.Conflict, objection));

    [Fact]
    public void Format_EntryInConflictWithAnotherEntry_IsADuplicate() =>
        Assert.Equal("duplicate", FormatAdmitted(ScanEffect.Conflict, objection: null));

    [Fact]
    public void Format_ObjectionableEntryThatArrivedAfterItsUndo_IsFirst() =>
        Assert.Equal("first", FormatAdmitted(ScanEffect.CheckedIn, ScanAnswer.Revoked));

    [Fact]
    public void Format_ScanThatWasNotConfirmed_IsUnconfirmed() =>
        Assert.Equal("unconfirmed", ScanOutcomes.Format(scan: null));

    private static string Format(TallyEventType type, ScanAnswer? answer, ScanEffect effect) =>
        ScanOutcomes.Format(ScanSummary.Create(type, answer, effect, terms: null));

    private static string FormatAdmitted(ScanEffect effect, ScanAnswer? objection)
    {
        var terms = new EntryTerms(EntryPolicy.AfterExit, Max: null, DateTimeOffset.UnixEpoch, Until: null, objection);
        return ScanOutcomes.Format(ScanSummary.Create(TallyEventType.Seen, ScanAnswer.Admitted, effect, terms));
    }
}
