namespace Actors.Unit.Tests.Permits;

/// <summary>Tests the nine alert rules, with values just inside and just outside each limit.</summary>
public sealed class AlertRulesTests
{
    private static readonly DateTimeOffset s_now = Rules.Paris("2026-12-17T12:00");

    [Theory]
    [InlineData("2026-01-01", "2026-06-30", "")]
    [InlineData(null, "2026-06-30", "100")]
    [InlineData("2026-01-01", null, "101")]
    [InlineData(null, null, "100 101")]
    [InlineData("2026-06-30", "2026-06-30", "")]
    [InlineData("2026-06-30", "2026-06-29", "102")]
    // Exactly twelve months, and one day more.
    [InlineData("2026-01-15", "2027-01-15", "")]
    [InlineData("2026-01-15", "2027-01-16", "103")]
    // Almost thirteen months raises an alert. The legacy application missed this, because it counted whole months.
    [InlineData("2026-01-15", "2027-02-14", "103")]
    // Leap years: twelve months from either 28 or 29 February ends on 28 February.
    [InlineData("2024-02-29", "2025-02-28", "")]
    [InlineData("2024-02-29", "2025-03-01", "103")]
    [InlineData("2027-02-28", "2028-02-28", "")]
    [InlineData("2027-02-28", "2028-02-29", "103")]
    public void Accepted_MissingOrInvalidDates_RaiseAlerts(string? starts, string? ends, string codes) =>
        Assert.Equal(
            codes,
            Codes(Rules.CreateDossier(DossierState.Closed) with { Starts = Day(starts), Ends = Day(ends) })
        );

    [Fact]
    public void Accepted_AsAnIntroduction_NeedsNoDates() =>
        Assert.Equal("", Codes(Rules.CreateDossier(DossierState.Closed) with { IsIntroduction = true }));

    [Theory]
    [InlineData(DossierState.Closed, "104")]
    [InlineData(DossierState.Refused, "200")]
    [InlineData(DossierState.WithoutContinuation, "300")]
    [InlineData(DossierState.Received, "")]
    [InlineData(DossierState.Unknown, "")]
    public void Decided_ApplicantWritesAfterward_RaisesAnAlert(DossierState state, string codes)
    {
        var record = Rules.CreateDossier(state) with
        {
            Starts = new DateOnly(2026, 1, 1),
            Ends = new DateOnly(2026, 6, 30),
            ReceivedAt = s_now.AddDays(-1),
            ProcessedAt = s_now.AddDays(-1),
            Messages = [Message(isOurs: false, s_now.AddDays(-1).AddTicks(1))],
        };

        Assert.Equal(codes, Codes(record));
        Assert.Equal("", Codes(record with { Messages = [Message(isOurs: false, s_now.AddDays(-1))] }));
        Assert.Equal(
            "",
            Codes(
                record with
                {
                    Messages = [Message(isOurs: false, s_now.AddHours(-2)), Message(isOurs: true, s_now.AddHours(-1))],
                }
            )
        );
        Assert.Equal("", Codes(record with { Messages = [] }));
    }

    [Theory]
    // The limit is seven days of wall-clock time.
    [InlineData("2026-12-10T12:00", "400")]
    [InlineData("2026-12-10T12:01", "")]
    public void Received_ForSevenDays_RaisesAnAlert(string since, string codes)
    {
        Assert.Equal(codes, Codes(Rules.CreateDossier(DossierState.Received) with { ReceivedAt = Rules.Paris(since) }));
        Assert.Equal(
            codes.Replace("400", "500", StringComparison.Ordinal),
            Codes(Rules.CreateDossier(DossierState.Initiated) with { InitiatedAt = Rules.Paris(since) })
        );
    }

    [Theory]
    // Across a daylight saving change (a day of 23 or 25 hours), the limit keeps the same local time.
    [InlineData("2026-03-25T12:00", "2026-04-01T12:00")]
    [InlineData("2026-10-21T12:00", "2026-10-28T12:00")]
    // 2:30 does not exist on 29 March.
    [InlineData("2026-03-22T02:30", "2026-03-29T03:30")]
    [InlineData("2028-02-25T12:00", "2028-03-03T12:00")]
    public void Received_DeadlineUsesLocalTime(string since, string limit)
    {
        var findings = Rules
            .Create()
            .Evaluate(
                Rules.CreateDossier(DossierState.Received) with
                {
                    ReceivedAt = Rules.Paris(since),
                },
                Rules.Paris(since)
            );

        Assert.Equal(Rules.Paris(limit), findings.NextDeadline);
        Assert.Empty(findings.Codes);
        Assert.Equal(
            [AlertCode.ReceivedTooLong],
            Rules
                .Create()
                .Evaluate(
                    Rules.CreateDossier(DossierState.Received) with
                    {
                        ReceivedAt = Rules.Paris(since),
                    },
                    Rules.Paris(limit)
                )
                .Codes
        );
    }

    [Theory]
    // Starts on a Thursday and spans two weekends.
    [InlineData("2026-12-03T12:00", "2026-12-14T12:00")]
    // Counting does not start on a Saturday.
    [InlineData("2026-12-05T12:00", "2026-12-16T00:00")]
    // 25 December and 1 January are Fridays.
    [InlineData("2026-12-22T09:00", "2027-01-04T09:00")]
    // Ascension is on 14 May, Whit Monday on 25 May, and Easter Monday on 6 April.
    [InlineData("2026-05-13T09:00", "2026-05-26T09:00")]
    [InlineData("2026-04-03T09:00", "2026-04-15T09:00")]
    public void Received_WithWorkingDays_SkipsWeekendsAndHolidays(string since, string limit) =>
        Assert.Equal(
            Rules.Paris(limit),
            Rules
                .Create(options => options.WorkingDays = true)
                .Evaluate(
                    Rules.CreateDossier(DossierState.Received) with
                    {
                        ReceivedAt = Rules.Paris(since),
                    },
                    Rules.Paris(since)
                )
                .NextDeadline
        );

    [Fact]
    public void Received_WithAConfiguredHoliday_SkipsIt() =>
        Assert.Equal(
            Rules.Paris("2027-01-04T09:00"),
            Rules
                .Create(options => (options.WorkingDays, options.Holidays) = (true, ["2026-12-24"]))
                .Evaluate(
                    Rules.CreateDossier(DossierState.Received) with
                    {
                        ReceivedAt = Rules.Paris("2026-12-21T09:00"),
                    },
                    s_now
                )
                .NextDeadline
        );

    [Fact]
    public void Received_WhileAwaitingTheApplicant_PausesTheDeadline()
    {
        // The staff write after two days, and the applicant replies ten days later.
        var record = Rules.CreateDossier(DossierState.Received) with
        {
            ReceivedAt = Rules.Paris("2026-12-01T12:00"),
            Messages = [Message(isOurs: true, Rules.Paris("2026-12-03T12:00"))],
        };
        var answered = record with
        {
            Messages = record.Messages.Add(Message(isOurs: false, Rules.Paris("2026-12-13T12:00"))),
        };

        Assert.Null(Rules.Create().Evaluate(record, s_now).NextDeadline);
        Assert.Empty(Rules.Create().Evaluate(record, s_now.AddYears(1)).Codes);
        Assert.Equal(Rules.Paris("2026-12-18T12:00"), Rules.Create().Evaluate(answered, s_now).NextDeadline);
        Assert.Equal(
            [AlertCode.ReceivedTooLong],
            Rules.Create().Evaluate(answered, Rules.Paris("2026-12-18T12:00")).Codes
        );
    }

    [Fact]
    public void Received_QuestionSentBeforeReceipt_CountsFromTheReply()
    {
        var record = Rules.CreateDossier(DossierState.Received) with
        {
            ReceivedAt = Rules.Paris("2026-12-10T12:00"),
            Messages =
            [
                Message(isOurs: true, Rules.Paris("2026-12-01T12:00")),
                Message(isOurs: false, Rules.Paris("2026-12-12T12:00")),
            ],
        };

        Assert.Equal(Rules.Paris("2026-12-19T12:00"), Rules.Create().Evaluate(record, s_now).NextDeadline);
    }

    [Fact]
    public void Received_QuestionSentAfterTheDeadline_KeepsTheAlert()
    {
        var record = Rules.CreateDossier(DossierState.Received) with
        {
            ReceivedAt = Rules.Paris("2026-12-01T12:00"),
            Messages = [Message(isOurs: true, Rules.Paris("2026-12-09T12:00"))],
        };

        Assert.Equal([AlertCode.ReceivedTooLong], Rules.Create().Evaluate(record, s_now).Codes);
    }

    private static DossierMessages Message(bool isOurs, DateTimeOffset at) => new(isOurs, at, at);

    private static string Codes(Dossier record) =>
        string.Join(' ', Rules.Create().Evaluate(record, s_now).Codes.Select(code => (int)code));

    private static DateOnly? Day(string? text) =>
        text is null ? null : DateOnly.Parse(text, CultureInfo.InvariantCulture);
}
