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
    public AlertEvaluation Evaluate(Dossier dossier, DateTimeOffset now) =>
        dossier.State switch
        {
            DossierState.Closed => new(
                [.. CheckDates(dossier), .. CheckUnansweredMessage(dossier, AlertCode.MessageAfterAcceptance).Codes],
                NextDeadline: null
            ),
            DossierState.Refused => CheckUnansweredMessage(dossier, AlertCode.MessageAfterRefusal),
            DossierState.WithoutContinuation => CheckUnansweredMessage(dossier, AlertCode.MessageAfterFiling),
            DossierState.Received => CheckDeadline(
                dossier,
                dossier.ReceivedAt,
                _options.MaxReceivedDays,
                AlertCode.ReceivedTooLong,
                now
            ),
            DossierState.Initiated => CheckDeadline(
                dossier,
                dossier.InitiatedAt,
                _options.MaxInitiatedDays,
                AlertCode.InitiatedTooLong,
                now
            ),
            _ => new([], NextDeadline: null),
        };

    private static IEnumerable<AlertCode> CheckDates(Dossier dossier) =>
        new (AlertCode Code, bool Applies)[]
        {
            (AlertCode.StartMissing, dossier.Starts is null),
            (AlertCode.EndMissing, dossier.Ends is null),
            (AlertCode.EndBeforeStart, dossier.Ends < dossier.Starts),
            // AddMonths treats 29 February to 28 February of the next year as twelve months.
            (AlertCode.TooLong, dossier.Ends > dossier.Starts?.AddMonths(MaxPermitMonths)),
        }
            .Where(rule => rule.Applies && !dossier.IsIntroduction)
            .Select(rule => rule.Code);

    private static AlertEvaluation CheckUnansweredMessage(Dossier dossier, AlertCode code)
    {
        var isUnanswered = dossier.Messages is [.., { IsOurs: false } last] && last.Last > dossier.ProcessedAt;
        return new(isUnanswered ? [code] : [], NextDeadline: null);
    }

    private AlertEvaluation CheckDeadline(
        Dossier dossier,
        DateTimeOffset? since,
        int days,
        AlertCode code,
        DateTimeOffset now
    )
    {
        var deadline = since is { } start
            ? calendar.GetDeadline(start, days, GetPauses(start, dossier.Messages))
            : null;
        return deadline <= now ? new([code], NextDeadline: null) : new([], deadline);
    }

    /// <summary>
    /// Returns the periods spent waiting for the applicant to reply to an instructor. They do not count towards the
    /// deadline.
    /// </summary>
    private static IEnumerable<Pause> GetPauses(DateTimeOffset start, ImmutableArray<DossierMessages> messages)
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
/// <param name="NextDeadline">When a deadline will raise another alert, or null if none is pending.</param>
internal sealed record AlertEvaluation(ImmutableArray<AlertCode> Codes, DateTimeOffset? NextDeadline);

/// <summary>Opens, updates and closes the alerts of a dossier to match the result of the rules.</summary>
internal static class AlertLifecycle
{
    private const int MaxInstructorsLength = 1_000;

    /// <summary>How long after the decision an alert email may still be sent.</summary>
    private static readonly TimeSpan s_mailWindow = TimeSpan.FromDays(2);

    /// <summary>The alerts that are emailed to the applicant. All of them concern invalid permit dates.</summary>
    public static ImmutableArray<AlertCode> MailedCodes { get; } =
    [AlertCode.StartMissing, AlertCode.EndMissing, AlertCode.EndBeforeStart, AlertCode.TooLong];

    /// <summary>Returns the alerts, ordered by code, after opening those that apply and closing the others.</summary>
    public static ImmutableArray<PermitAlert> Update(
        ImmutableArray<PermitAlert> alerts,
        Dossier dossier,
        ImmutableArray<AlertCode> activeCodes,
        DateTimeOffset now
    ) =>
        [
            .. activeCodes
                .Where(code => !alerts.Any(alert => alert.Code == code))
                .Select(code => Open(dossier, code, now, comment: null))
                .Concat(
                    alerts.Select(alert =>
                        (alert.ClosedAt is null, activeCodes.Contains(alert.Code)) switch
                        {
                            (true, true) => CopyDossierFields(alert, dossier),
                            (true, false) => Close(CopyDossierFields(alert, dossier), dossier, now),
                            (false, true) => Open(dossier, alert.Code, now, alert.Comment),
                            _ => alert,
                        }
                    )
                )
                .OrderBy(alert => alert.Code),
        ];

    /// <summary>Returns whether the decision is recent enough for an alert email to be sent.</summary>
    public static bool IsWithinMailWindow(DateTimeOffset? processedAt, DateTimeOffset now) =>
        processedAt is not { } decided || now - decided <= s_mailWindow;

    private static PermitAlert Open(Dossier dossier, AlertCode code, DateTimeOffset now, string? comment)
    {
        var mail = AlertMail.None;
        if (MailedCodes.Contains(code))
        {
            mail = IsWithinMailWindow(dossier.ProcessedAt, now) ? AlertMail.ToSend : AlertMail.Blocked;
        }

        var alert = new PermitAlert
        {
            Key = dossier.Key,
            Code = code,
            Group = dossier.Group,
            OpenedAt = now,
            Comment = comment,
            Mail = mail,
        };
        return CopyDossierFields(alert with { MailAt = mail is AlertMail.Blocked ? now : null }, dossier);
    }

    private static PermitAlert Close(PermitAlert alert, Dossier dossier, DateTimeOffset now)
    {
        var isUnsent = alert.Mail is AlertMail.ToSend;
        return alert with
        {
            ClosedAt = now,
            ClosedBecause = GetCloseReason(alert.Code, dossier),
            Mail = isUnsent ? AlertMail.Blocked : alert.Mail,
            MailAt = isUnsent ? now : alert.MailAt,
        };
    }

    private static PermitAlert CopyDossierFields(PermitAlert alert, Dossier dossier)
    {
        var instructors = string.Join(", ", dossier.InstructorsHistory);
        return alert with
        {
            Group = dossier.Group,
            State = dossier.State,
            ProcessedAt = dossier.ProcessedAt,
            Instructors =
                instructors.Length <= MaxInstructorsLength
                    ? instructors
                    : instructors[..instructors.LastIndexOf(',', MaxInstructorsLength)],
        };
    }

    private static string GetCloseReason(AlertCode code, Dossier dossier) =>
        (code, dossier.State) switch
        {
            (_, DossierState.Closed) when MailedCodes.Contains(code) => "les dates de l'APT ont été corrigées",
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
