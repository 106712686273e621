namespace Actors.Permits;

/// <summary>
/// Determines which alerts apply to a dossier. The rules come from work-in-france and depend only on the
/// dossier and the current time.
/// </summary>
public sealed class AlertRules(WorkCalendar calendar, IOptions<PermitOptions> options)
{
    private readonly PermitOptions _options = options.Value;

    /// <summary>Returns the alerts that apply to a dossier now, and when the dossier will become overdue.</summary>
    internal AlertEvaluation Evaluate(Dossier dossier, DateTimeOffset now) =>
        dossier.State switch
        {
            _ when dossier.IsDetached => new([], NextDeadline: null),
            DossierState.Closed => new(
                [
                    .. DossierKind.CheckDates(dossier),
                    .. CheckUnansweredMessage(dossier, AlertCode.MessageAfterAcceptance).Codes,
                ],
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
    /// Returns the periods in which an instructor was waiting for the applicant to reply. These periods do not count
    /// towards the processing deadline.
    /// </summary>
    private static IEnumerable<DeadlinePause> GetPauses(
        DateTimeOffset start,
        ImmutableArray<DossierMessageSequence> messages
    )
    {
        for (var i = 0; i < messages.Length; i++)
        {
            DateTimeOffset? until = i + 1 < messages.Length ? messages[i + 1].First : null;
            if (messages[i].IsOurs && (until is null || until > start))
            {
                yield return new DeadlinePause(messages[i].First > start ? messages[i].First : start, until);
            }
        }
    }
}

/// <summary>The result of evaluating the alert rules.</summary>
/// <param name="Codes">The alerts that apply now.</param>
/// <param name="NextDeadline">When the dossier becomes overdue, or null if it has no upcoming deadline.</param>
internal sealed record AlertEvaluation(ImmutableArray<AlertCode> Codes, DateTimeOffset? NextDeadline);
