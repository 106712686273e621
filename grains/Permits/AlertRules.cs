namespace Actors.Permits;

/// <summary>
/// Determines which alerts apply to a dossier. The rules come from the legacy back office and depend only on the
/// dossier and the current time.
/// </summary>
internal sealed class AlertRules(WorkCalendar calendar, IOptions<PermitOptions> options)
{
    private const int MaxPermitMonths = 12;
    private readonly PermitOptions _options = options.Value;

    /// <summary>Returns the alerts that apply now, and the time at which a deadline will raise another one.</summary>
    public Findings Judge(Dossier record, DateTimeOffset now) =>
        record.State switch
        {
            DossierState.Closed => new(
                [.. Dates(record), .. Unanswered(record, AlertCode.MessageAfterAcceptance).Codes],
                NextLook: null
            ),
            DossierState.Refused => Unanswered(record, AlertCode.MessageAfterRefusal),
            DossierState.WithoutContinuation => Unanswered(record, AlertCode.MessageAfterFiling),
            DossierState.Received => Delay(
                record,
                record.ReceivedAt,
                _options.MaxReceivedDays,
                AlertCode.ReceivedTooLong,
                now
            ),
            DossierState.Initiated => Delay(
                record,
                record.InitiatedAt,
                _options.MaxInitiatedDays,
                AlertCode.InitiatedTooLong,
                now
            ),
            _ => new([], NextLook: null),
        };

    private static IEnumerable<AlertCode> Dates(Dossier record) =>
        new (AlertCode Code, bool Applies)[]
        {
            (AlertCode.StartMissing, record.Starts is null),
            (AlertCode.EndMissing, record.Ends is null),
            (AlertCode.EndBeforeStart, record.Ends < record.Starts),
            // AddMonths treats 29 February to 28 February of the next year as twelve months.
            (AlertCode.TooLong, record.Ends > record.Starts?.AddMonths(MaxPermitMonths)),
        }
            .Where(rule => rule.Applies && !record.IsIntroduction)
            .Select(rule => rule.Code);

    private static Findings Unanswered(Dossier record, AlertCode code)
    {
        var isUnanswered = record.Messages is [.., { IsOurs: false } last] && last.Last > record.ProcessedAt;
        return new(isUnanswered ? [code] : [], NextLook: null);
    }

    private Findings Delay(Dossier record, DateTimeOffset? since, int days, AlertCode code, DateTimeOffset now)
    {
        var deadline = since is { } start ? calendar.After(start, days, PausesAfter(start, record.Messages)) : null;
        return deadline <= now ? new([code], NextLook: null) : new([], deadline);
    }

    /// <summary>
    /// Returns the periods spent waiting for the applicant to reply to an instructor. They do not count towards the
    /// deadline.
    /// </summary>
    private static IEnumerable<Pause> PausesAfter(DateTimeOffset start, ImmutableArray<DossierMessages> messages)
    {
        for (var i = 0; i < messages.Length; i++)
        {
            DateTimeOffset? until = i + 1 < messages.Length ? messages[i + 1].First : null;
            if (messages[i].IsOurs && (until is null || until > start))
            {
                yield return new Pause(messages[i].First > start ? messages[i].First : start, until);
            }
        }
    }
}

/// <summary>The result of evaluating the alert rules.</summary>
/// <param name="Codes">The alerts that apply now.</param>
/// <param name="NextLook">When a deadline will raise another alert, or null if none is pending.</param>
internal sealed record Findings(ImmutableArray<AlertCode> Codes, DateTimeOffset? NextLook);

/// <summary>Opens, updates and closes the alerts of a dossier to match the result of the rules.</summary>
internal static class AlertBook
{
    private const int MaxInstructors = 1_000;

    /// <summary>How long after the decision an alert email may still be sent.</summary>
    private static readonly TimeSpan MailedWithin = TimeSpan.FromDays(2);

    /// <summary>The alerts that are emailed to the applicant. All of them concern invalid permit dates.</summary>
    public static ImmutableArray<AlertCode> Mailed { get; } =
    [AlertCode.StartMissing, AlertCode.EndMissing, AlertCode.EndBeforeStart, AlertCode.TooLong];

    /// <summary>Returns the alerts, ordered by code, after opening those that apply and closing the others.</summary>
    public static ImmutableArray<PermitAlert> Update(
        ImmutableArray<PermitAlert> alerts,
        Dossier record,
        ImmutableArray<AlertCode> found,
        DateTimeOffset now
    ) =>
        [
            .. found
                .Where(code => !alerts.Any(alert => alert.Code == code))
                .Select(code => Open(record, code, now, comment: null))
                .Concat(
                    alerts.Select(alert =>
                        (alert.ClosedAt is null, found.Contains(alert.Code)) switch
                        {
                            (true, true) => Describe(alert, record),
                            (true, false) => Close(Describe(alert, record), record, now),
                            (false, true) => Open(record, alert.Code, now, alert.Comment),
                            _ => alert,
                        }
                    )
                )
                .OrderBy(alert => alert.Code),
        ];

    /// <summary>Returns whether the decision is recent enough for an alert email to be sent.</summary>
    public static bool IsInTime(DateTimeOffset? processedAt, DateTimeOffset now) =>
        processedAt is not { } decided || now - decided <= MailedWithin;

    private static PermitAlert Open(Dossier record, AlertCode code, DateTimeOffset now, string? comment)
    {
        var mail = AlertMail.None;
        if (Mailed.Contains(code))
        {
            mail = IsInTime(record.ProcessedAt, now) ? AlertMail.ToSend : AlertMail.Blocked;
        }

        var alert = new PermitAlert
        {
            Key = record.Key,
            Code = code,
            Group = record.Group,
            OpenedAt = now,
            Comment = comment,
            Mail = mail,
        };
        return Describe(alert with { MailAt = mail is AlertMail.Blocked ? now : null }, record);
    }

    private static PermitAlert Close(PermitAlert alert, Dossier record, DateTimeOffset now)
    {
        var isUnsent = alert.Mail is AlertMail.ToSend;
        return alert with
        {
            ClosedAt = now,
            ClosedBecause = Reason(alert.Code, record),
            Mail = isUnsent ? AlertMail.Blocked : alert.Mail,
            MailAt = isUnsent ? now : alert.MailAt,
        };
    }

    private static PermitAlert Describe(PermitAlert alert, Dossier record)
    {
        var instructors = string.Join(", ", record.InstructorsHistory);
        return alert with
        {
            Group = record.Group,
            State = record.State,
            ProcessedAt = record.ProcessedAt,
            Instructors =
                instructors.Length <= MaxInstructors
                    ? instructors
                    : instructors[..instructors.LastIndexOf(',', MaxInstructors)],
        };
    }

    private static string Reason(AlertCode code, Dossier record) =>
        (code, record.State) switch
        {
            (_, DossierState.Closed) when Mailed.Contains(code) => "les dates de l'APT ont été corrigées",
            (AlertCode.MessageAfterAcceptance, DossierState.Closed) => "une réponse a été envoyée",
            (AlertCode.MessageAfterRefusal, DossierState.Refused) => "une réponse a été envoyée",
            (AlertCode.MessageAfterFiling, DossierState.WithoutContinuation) => "une réponse a été envoyée",
            (AlertCode.ReceivedTooLong, DossierState.Received)
            or (AlertCode.InitiatedTooLong, DossierState.Initiated) => "le délai a été recalculé",
            (_, DossierState.Initiated) => "le dossier est repassé en construction",
            (_, DossierState.Received) => "le dossier est passé en instruction",
            (_, DossierState.Closed) => "le dossier a été accepté",
            (_, DossierState.Refused) => "le dossier a été refusé",
            (_, DossierState.WithoutContinuation) => "le dossier a été classé sans suite",
            _ => "l'état du dossier n'est plus connu",
        };
}

/// <summary>The French descriptions of the alert codes.</summary>
internal static class AlertTexts
{
    public static string French(AlertCode code) =>
        code switch
        {
            AlertCode.StartMissing => "dossier accepté, date de début APT manquante",
            AlertCode.EndMissing => "dossier accepté, date de fin APT manquante",
            AlertCode.EndBeforeStart => "dossier accepté, date de fin APT antérieure à Date de début APT",
            AlertCode.TooLong => "dossier accepté, durée APT supérieure à 12 mois",
            AlertCode.MessageAfterAcceptance => "dossier accepté, message envoyé après acceptation",
            AlertCode.MessageAfterRefusal => "dossier refusé, message envoyé après refus",
            AlertCode.MessageAfterFiling => "dossier classé sans suite, message après classement sans suite",
            AlertCode.ReceivedTooLong => "durée d'instruction de dossier dépassée",
            AlertCode.InitiatedTooLong => "durée de construction de dossier dépassée",
            _ => throw new ArgumentOutOfRangeException(nameof(code), code, "There is no such alert."),
        };
}
