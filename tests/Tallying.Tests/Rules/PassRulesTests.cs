namespace Actors.Tallying.Tests.Rules;

public sealed class PassRulesTests
{
    private static readonly EntryRules s_rules = EntryRules.CreateDefault("Europe/Paris") with
    {
        Types =
        [
            new("card", Policy: EntryPolicy.Limited, Max: 10, ValidFor: new(Months: 1)),
            new("week", ValidFor: new(Days: 7)),
        ],
    };

    /// <summary>It is already 15 March in Paris, and the clocks change within a month.</summary>
    private DateTimeOffset _now = new(2027, 3, 14, 23, 30, 0, TimeSpan.Zero);
    private CertificateInfo _card = new(Guid.NewGuid(), "pool", [], [], null, null, 1, Revoked: false, "");

    public PassRulesTests() => Save("card");

    private string? End => Times.Format(_card.ValidityEnd);

    [Theory]
    [InlineData("card", "2027-04-14T22:00:00Z")]
    [InlineData("week", "2027-03-21T23:00:00Z")]
    [InlineData("", null)]
    public void Save_LaterWithAType_CountsItsPeriodFromTheIssue(string type, string? end)
    {
        _now = _now.AddDays(3);

        Save(type);

        Assert.Equal(end, End);
    }

    [Fact]
    public void Save_WalkInThatAPhoneUploadsDaysLater_CountsItsPeriodFromTheVisit()
    {
        var walkIn = new IssueWalkIn("pool", Guid.NewGuid(), "Ada", Email: null, "week", false, false)
        {
            VisitedAt = _now,
        };
        _now = _now.AddDays(4);

        var edit = WalkInIssuer.Describe(walkIn, sessionId: null, needsSession: false, _now);
        _card = Save(CertificateEdits.CreateBlank(Guid.NewGuid(), "pool"), edit);

        Assert.Equal("2027-03-21T23:00:00Z", End);
    }

    [Theory]
    [InlineData(5, "2027-05-14T22:00:00Z")]
    [InlineData(77, "2027-06-30T22:00:00Z")]
    [InlineData(61, "2027-06-14T22:00:00Z")]
    public void Renew_EarlyOrLate_AddsAWholePeriodThatARepeatedSaveKeeps(int daysLater, string end)
    {
        _now = _now.AddDays(daysLater);

        Apply(new(PassAction.Extend, Guid.NewGuid(), Renews: true));
        Save("card");

        Assert.Equal(end, End);
    }

    [Theory]
    [InlineData("0123")]
    [InlineData("3210")]
    [InlineData("20213301")]
    public void Extend_InAnyOrderAndRepeated_GivesOneResultThatCanBeUndone(string order)
    {
        var original = _card.GetCurrentTerms();
        var commands = Enumerable
            .Range(0, 4)
            .Select(index => new PassCommand(PassAction.Extend, Guid.NewGuid(), index, Renews: index < 2))
            .ToList();

        foreach (var digit in order)
        {
            Apply(commands[digit - '0']);
        }

        Assert.Equal((6, "2027-06-14T22:00:00Z"), (_card.Pass!.ExtraEntries, End));
        var extensions = _card.Pass.Extensions;
        Assert.Equal(
            PassStatus.Superseded,
            Apply(new(PassAction.Undo, extensions.First(added => added.ValidityEnd is not null).Id))
        );
        Assert.All(extensions.Reverse(), added =>
            Assert.Equal(PassStatus.Saved, Apply(new(PassAction.Undo, added.Id)))
        );
        Assert.All(commands, command => Assert.Equal(PassStatus.Unchanged, Apply(command)));
        Assert.Equal(original, _card.GetCurrentTerms());
    }

    [Fact]
    public void Extend_WithoutAnEffectAtTheDoor_IsRejected()
    {
        Save("week");

        Assert.Equal(PassStatus.NotCounted, Apply(new(PassAction.Extend, Entries: 1)));
        Assert.Equal(PassStatus.NotLonger, Apply(new(PassAction.Extend, Renews: true, ValidityEnd: _now.AddDays(1))));
    }

    [Theory]
    [InlineData(0, 20)]
    [InlineData(4, 20)]
    [InlineData(12, 21)]
    public void GetLastDay_WhenDaysEndAtFour_CountsTheNightForTheDayBefore(int hour, int day)
    {
        var rules = Schedules.CreateRules(s_rules.Event);

        Assert.Equal(day, PassPeriods.GetLastDay(Schedules.At(21, hour), rules).Day);
    }

    [Theory]
    [InlineData(false, "2027-04-19T22:00:00Z")]
    [InlineData(true, "2027-05-14T22:00:00Z")]
    public void Save_WithACorrectedStart_MovesTheEndUnlessRenewed(bool renews, string end)
    {
        Apply(new(PassAction.Extend, Guid.NewGuid(), Entries: 1, Renews: renews));
        var command = new TicketEdit(Validity: new(Schedules.At(20), _card.ValidityEnd));

        Assert.Equal(end, Times.Format(Save(_card, command).ValidityEnd));
    }

    [Theory]
    [InlineData("", "week", "2027-03-21T23:00:00Z")]
    [InlineData("card", "week", "2027-03-21T23:00:00Z")]
    [InlineData("card", "card", "2027-04-14T22:00:00Z")]
    public void Transfer_WithAType_HasThePeriodOfThatType(string before, string after, string end)
    {
        Save(before);
        var transfer = ReplacementRules.PlanTransfer(_card, new(after), holderId: null);

        var saved = ReplacementRules.Transfer(_card, Guid.NewGuid(), transfer, Booking.None, s_rules, _now.AddDays(2));

        Assert.Equal((end, end), (Times.Format(saved.ValidityEnd), Times.Format(saved.Pass!.End)));
    }

    [Fact]
    public void Deduct_UpToTheBalance_CountsOnceAndCanBeUndone()
    {
        var deduction = new PassCommand(PassAction.Extend, Guid.NewGuid(), Entries: -7);

        Assert.Equal(PassStatus.TooFewEntries, Apply(deduction with { Entries = -8 }));
        Assert.Equal(PassStatus.Saved, Apply(deduction));
        Assert.Equal(PassStatus.Unchanged, Apply(deduction));
        Assert.Equal(3, s_rules.GetZoneFor(Zone.MainId, _card.GetCurrentTerms()).Max);

        Apply(new(PassAction.Undo, deduction.Id));
        Assert.Equal(0, _card.Pass!.ExtraEntries);
    }

    [Fact]
    public void Save_WithAnOpeningBalance_KeepsThePeriodOfTheCard()
    {
        var blank = CertificateEdits.CreateBlank(Guid.NewGuid(), "pool", openingEntries: -8);

        var created = Save(blank, new("card"));

        Assert.Equal((-8, _card.ValidityEnd), (created.Pass!.ExtraEntries, created.ValidityEnd));
    }

    [Fact]
    public void Save_ThatWidensACardForOneSession_StartsItsPeriod()
    {
        var inSession = _card with { SessionId = Guid.NewGuid(), ValidityEnd = _now.AddHours(1), Pass = null };

        var widened = Save(inSession, new(SessionId: Guid.Empty, Scope: SessionScope.Any));

        Assert.Equal(_card.ValidityEnd, widened.ValidityEnd);
    }

    private void Save(string type) => _card = Save(_card, new(type));

    private CertificateInfo Save(CertificateInfo current, TicketEdit details) =>
        CertificateEdits
            .Decide(current, CertificateEdits.AsOverwrite(details), session: null, s_rules, _now)
            .Certificate!;

    private PassStatus Apply(PassCommand command)
    {
        var result = PassRules.Apply(_card, command, s_rules, _now, entriesUsed: 3);
        _card = result.Certificate;
        return result.Status;
    }
}
