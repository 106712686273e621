namespace Actors.Permits.Tests.Rules;

/// <summary>Tests the nine alert rules, with values just inside and just outside each limit.</summary>
public sealed class AlertRulesTests
{
    private static readonly DateTimeOffset s_now = AlertRuleSamples.ParseParisTime("2026-12-17T12:00");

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
    // A permit of almost 13 months is too long. work-in-france missed this, as it counted whole months.
    [InlineData("2026-01-15", "2027-02-14", "103")]
    // Leap years: twelve months from either 28 or 29 February ends on 28 February.
    [InlineData("2024-02-29", "2025-02-28", "")]
    [InlineData("2024-02-29", "2025-03-01", "103")]
    [InlineData("2027-02-28", "2028-02-28", "")]
    [InlineData("2027-02-28", "2028-02-29", "103")]
    public void AcceptedDossier_WithMissingOrInvalidDates_RaisesAlerts(string? starts, string? ends, string codes) =>
        Assert.Equal(
            codes,
            GetAlertCodes(
                AlertRuleSamples.CreateDossier(DossierState.Closed) with
                {
                    Starts = ParseDate(starts),
                    Ends = ParseDate(ends),
                }
            )
        );

    [Fact]
    public void AcceptedDossier_ForAnIntroductionPermit_NeedsNoDates() =>
        Assert.Equal(
            "",
            GetAlertCodes(AlertRuleSamples.CreateDossier(DossierState.Closed) with { IsIntroduction = true })
        );

    [Theory]
    [InlineData(DossierState.Closed, "104")]
    [InlineData(DossierState.Refused, "200")]
    [InlineData(DossierState.WithoutContinuation, "300")]
    [InlineData(DossierState.Received, "")]
    [InlineData(DossierState.Unknown, "")]
    public void ApplicantMessage_AfterTheDecision_RaisesAnAlert(DossierState state, string codes)
    {
        var record = AlertRuleSamples.CreateDossier(state) with
        {
            Starts = new DateOnly(2026, 1, 1),
            Ends = new DateOnly(2026, 6, 30),
            ReceivedAt = s_now.AddDays(-1),
            ProcessedAt = s_now.AddDays(-1),
            Messages = [CreateMessages(isOurs: false, s_now.AddDays(-1).AddTicks(1))],
        };

        Assert.Equal(codes, GetAlertCodes(record));
        Assert.Equal("", GetAlertCodes(record with { Messages = [CreateMessages(isOurs: false, s_now.AddDays(-1))] }));
        Assert.Equal(
            "",
            GetAlertCodes(
                record with
                {
                    Messages =
                    [
                        CreateMessages(isOurs: false, s_now.AddHours(-2)),
                        CreateMessages(isOurs: true, s_now.AddHours(-1)),
                    ],
                }
            )
        );
        Assert.Equal("", GetAlertCodes(record with { Messages = [] }));
    }

    [Theory]
    // The limit is seven days of wall-clock time.
    [InlineData("2026-12-10T12:00", "400")]
    [InlineData("2026-12-10T12:01", "")]
    public void ReceivedDossier_AfterSevenDays_RaisesAnAlert(string since, string codes)
    {
        Assert.Equal(
            codes,
            GetAlertCodes(
                AlertRuleSamples.CreateDossier(DossierState.Received) with
                {
                    ReceivedAt = AlertRuleSamples.ParseParisTime(since),
                }
            )
        );
        Assert.Equal(
            codes.Replace("400", "500", StringComparison.Ordinal),
            GetAlertCodes(
                AlertRuleSamples.CreateDossier(DossierState.Initiated) with
                {
                    InitiatedAt = AlertRuleSamples.ParseParisTime(since),
                }
            )
        );
    }

    [Theory]
    // Across a daylight saving change (a day of 23 or 25 hours), the limit keeps the same local time.
    [InlineData("2026-03-25T12:00", "2026-04-01T12:00")]
    [InlineData("2026-10-21T12:00", "2026-10-28T12:00")]
    // 2:30 does not exist on 29 March.
    [InlineData("2026-03-22T02:30", "2026-03-29T03:30")]
    [InlineData("2028-02-25T12:00", "2028-03-03T12:00")]
    public void ReviewDeadline_UsesLocalTime(string since, string limit)
    {
        var findings = AlertRuleSamples
            .CreateAlertRules()
            .Evaluate(
                AlertRuleSamples.CreateDossier(DossierState.Received) with
                {
                    ReceivedAt = AlertRuleSamples.ParseParisTime(since),
                },
                AlertRuleSamples.ParseParisTime(since)
            );

        Assert.Equal(AlertRuleSamples.ParseParisTime(limit), findings.NextDeadline);
        Assert.Empty(findings.Codes);
        Assert.Equal(
            [AlertCode.ReceivedTooLong],
            AlertRuleSamples
                .CreateAlertRules()
                .Evaluate(
                    AlertRuleSamples.CreateDossier(DossierState.Received) with
                    {
                        ReceivedAt = AlertRuleSamples.ParseParisTime(since),
                    },
                    AlertRuleSamples.ParseParisTime(limit)
                )
                .Codes
        );
    }

    [Theory]
    // Starts on a Thursday and spans two weekends.
    [InlineData("2026-12-03T12:00", "2026-12-14T12:00")]
    // Received on a Saturday, so counting starts on Monday.
    [InlineData("2026-12-05T12:00", "2026-12-16T00:00")]
    // Two holidays, 25 December and 1 January, fall on Fridays and do not count.
    [InlineData("2026-12-22T09:00", "2027-01-04T09:00")]
    // Movable holidays do not count: Ascension (14 May), Whit Monday (25 May) and Easter Monday (6 April).
    [InlineData("2026-05-13T09:00", "2026-05-26T09:00")]
    [InlineData("2026-04-03T09:00", "2026-04-15T09:00")]
    public void ReviewDeadline_InWorkingDays_SkipsWeekendsAndHolidays(string since, string limit) =>
        Assert.Equal(
            AlertRuleSamples.ParseParisTime(limit),
            AlertRuleSamples
                .CreateAlertRules(options => options.WorkingDays = true)
                .Evaluate(
                    AlertRuleSamples.CreateDossier(DossierState.Received) with
                    {
                        ReceivedAt = AlertRuleSamples.ParseParisTime(since),
                    },
                    AlertRuleSamples.ParseParisTime(since)
                )
                .NextDeadline
        );

    [Fact]
    public void ReviewDeadline_SkipsConfiguredHolidays() =>
        Assert.Equal(
            AlertRuleSamples.ParseParisTime("2027-01-04T09:00"),
            AlertRuleSamples
                .CreateAlertRules(options => (options.WorkingDays, options.Holidays) = (true, ["2026-12-24"]))
                .Evaluate(
                    AlertRuleSamples.CreateDossier(DossierState.Received) with
                    {
                        ReceivedAt = AlertRuleSamples.ParseParisTime("2026-12-21T09:00"),
                    },
                    s_now
                )
                .NextDeadline
        );

    [Fact]
    public void ReviewDeadline_IsPausedWhileAwaitingTheApplicant()
    {
        // The staff write after two days, and the applicant replies ten days later.
        var record = AlertRuleSamples.CreateDossier(DossierState.Received) with
        {
            ReceivedAt = AlertRuleSamples.ParseParisTime("2026-12-01T12:00"),
            Messages = [CreateMessages(isOurs: true, AlertRuleSamples.ParseParisTime("2026-12-03T12:00"))],
        };
        var answered = record with
        {
            Messages = record.Messages.Add(
                CreateMessages(isOurs: false, AlertRuleSamples.ParseParisTime("2026-12-13T12:00"))
            ),
        };

        Assert.Null(AlertRuleSamples.CreateAlertRules().Evaluate(record, s_now).NextDeadline);
        Assert.Empty(AlertRuleSamples.CreateAlertRules().Evaluate(record, s_now.AddYears(1)).Codes);
        Assert.Equal(
            AlertRuleSamples.ParseParisTime("2026-12-18T12:00"),
            AlertRuleSamples.CreateAlertRules().Evaluate(answered, s_now).NextDeadline
        );
        Assert.Equal(
            [AlertCode.ReceivedTooLong],
            AlertRuleSamples
                .CreateAlertRules()
                .Evaluate(answered, AlertRuleSamples.ParseParisTime("2026-12-18T12:00"))
                .Codes
        );
    }

    [Fact]
    public void ReviewDeadline_WithAQuestionSentBeforeReceipt_CountsFromTheReply()
    {
        var record = AlertRuleSamples.CreateDossier(DossierState.Received) with
        {
            ReceivedAt = AlertRuleSamples.ParseParisTime("2026-12-10T12:00"),
            Messages =
            [
                CreateMessages(isOurs: true, AlertRuleSamples.ParseParisTime("2026-12-01T12:00")),
                CreateMessages(isOurs: false, AlertRuleSamples.ParseParisTime("2026-12-12T12:00")),
            ],
        };

        Assert.Equal(
            AlertRuleSamples.ParseParisTime("2026-12-19T12:00"),
            AlertRuleSamples.CreateAlertRules().Evaluate(record, s_now).NextDeadline
        );
    }

    [Fact]
    public void OverdueAlert_StaysOpenWhenStaffAskAQuestionAfterTheDeadline()
    {
        var record = AlertRuleSamples.CreateDossier(DossierState.Received) with
        {
            ReceivedAt = AlertRuleSamples.ParseParisTime("2026-12-01T12:00"),
            Messages = [CreateMessages(isOurs: true, AlertRuleSamples.ParseParisTime("2026-12-09T12:00"))],
        };

        Assert.Equal([AlertCode.ReceivedTooLong], AlertRuleSamples.CreateAlertRules().Evaluate(record, s_now).Codes);
    }

    private static DossierMessageSequence CreateMessages(bool isOurs, DateTimeOffset at) => new(isOurs, at, at);

    private static string GetAlertCodes(Dossier record) =>
        string.Join(' ', AlertRuleSamples.CreateAlertRules().Evaluate(record, s_now).Codes.Select(code => (int)code));

    private static DateOnly? ParseDate(string? text) =>
        text is null ? null : DateOnly.Parse(text, CultureInfo.InvariantCulture);
}
