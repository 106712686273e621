namespace Actors.Permits;

/// <summary>Opens, updates and closes a dossier's alerts according to the result of <see cref="AlertRules"/>.</summary>
internal static class AlertLifecycle
{
    private const int MaxInstructorsLength = 1_000;

    /// <summary>How long after a dossier is decided its alerts may still be emailed.</summary>
    private static readonly TimeSpan s_mailWindow = TimeSpan.FromDays(2);

    /// <summary>The alerts that are emailed to the applicant. All of them concern invalid permit dates.</summary>
    public static ImmutableArray<AlertCode> EmailedAlertCodes { get; } =
    [AlertCode.StartMissing, AlertCode.EndMissing, AlertCode.EndBeforeStart, AlertCode.TooLong];

    /// <summary>
    /// Opens the alerts in <paramref name="activeCodes"/> and closes the others. Returns all alerts, ordered by code.
    /// </summary>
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
                            (true, true) => Refresh(alert, dossier),
                            (true, false) => Close(CopyDossierFields(alert, dossier), dossier, now),
                            (false, true) => Open(dossier, alert.Code, now, alert.Comment),
                            _ => alert,
                        }
                    )
                )
                .OrderBy(alert => alert.Code),
        ];

    /// <summary>
    /// Makes the open alerts to do again if the new version of a dossier ends with a new message from the applicant.
    /// </summary>
    /// <remarks>
    /// Staff handle or snooze an alert for the messages that Actors has at that moment. A message is therefore new if
    /// it follows all stored ones, even if it was written before staff acted. Stored messages of both sides count,
    /// because reading the source again can attribute one to the other side.
    /// </remarks>
    public static ImmutableArray<PermitAlert> ResumeAfterMessage(
        ImmutableArray<PermitAlert> alerts,
        Dossier stored,
        Dossier incoming
    )
    {
        var knownUntil = stored.Messages is [.., var known] ? known.Last : DateTimeOffset.MinValue;
        if (incoming.Messages is not [.., { IsOurs: false } latest] || latest.Last <= knownUntil)
        {
            return alerts;
        }

        var firstNew = latest.First > knownUntil ? latest.First : latest.Last;
        return [.. alerts.Select(alert => alert.ClosedAt is null ? Resume(alert) : alert)];

        // The handled messages no longer wait, so their age starts again. A snoozed message is still unanswered.
        PermitAlert Resume(PermitAlert alert) =>
            alert with
            {
                HandledAt = null,
                HandledBy = null,
                SnoozedUntil = null,
                WaitingSince = alert.HandledAt is null ? alert.WaitingSince : firstNew,
            };
    }

    /// <summary>Returns since when the cause of an open alert has waited, or null if the source does not say.</summary>
    public static DateTimeOffset? GetWaitingSince(PermitAlert alert, Dossier dossier) =>
        alert.Code switch
        {
            AlertCode.InitiatedTooLong => dossier.InitiatedAt,
            AlertCode.ReceivedTooLong => dossier.ReceivedAt,
            _ when EmailedAlertCodes.Contains(alert.Code) => dossier.ProcessedAt,
            _ => GetUnansweredSince(alert, dossier),
        };

    /// <summary>Returns whether the dossier was decided recently enough for an alert email to be sent.</summary>
    /// <remarks>A decision without a time can be of any age.</remarks>
    public static bool IsWithinMailWindow(DateTimeOffset? processedAt, DateTimeOffset now) =>
        now - processedAt <= s_mailWindow;

    /// <summary>Returns the alert after staff have handled, commented on or snoozed it.</summary>
    public static PermitAlert ApplyChange(PermitAlert alert, ChangeAlert change, DateTimeOffset now)
    {
        if (change.IsHandled is true)
        {
            alert = BlockMail(alert, now) with
            {
                HandledAt = alert.HandledAt ?? now,
                HandledBy = alert.HandledBy ?? change.By,
            };
        }
        else if (change.IsHandled is false)
        {
            alert = alert with { HandledAt = null, HandledBy = null };
        }

        if (change.Comment is { } comment)
        {
            alert = alert with { Comment = comment.Length == 0 ? null : comment };
        }

        if (change.SnoozedUntil is { } until)
        {
            alert = alert with { SnoozedUntil = until <= now ? null : until };
        }

        return alert;
    }

    private static PermitAlert Open(Dossier dossier, AlertCode code, DateTimeOffset now, string? comment)
    {
        var mail = AlertMail.None;
        if (EmailedAlertCodes.Contains(code) && !dossier.SkipsAlertMails)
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
        return Refresh(alert with { MailAt = mail is AlertMail.Blocked ? now : null }, dossier);
    }

    private static PermitAlert Close(PermitAlert alert, Dossier dossier, DateTimeOffset now) =>
        BlockMail(alert, now) with
        {
            ClosedAt = now,
            CloseReason = GetCloseReason(alert.Code, dossier),
        };

    private static PermitAlert BlockMail(PermitAlert alert, DateTimeOffset now) =>
        alert.Mail is AlertMail.ToSend ? alert with { Mail = AlertMail.Blocked, MailAt = now } : alert;

    private static PermitAlert Refresh(PermitAlert alert, Dossier dossier) =>
        CopyDossierFields(alert, dossier) with
        {
            WaitingSince = GetWaitingSince(alert, dossier),
            Mail = alert.Mail is AlertMail.ToSend && dossier.SkipsAlertMails ? AlertMail.None : alert.Mail,
        };

    /// <remarks>
    /// A dossier has only the first and the last time of consecutive messages. The alert therefore keeps the time that
    /// it has found, or each further message would make it younger.
    /// </remarks>
    private static DateTimeOffset? GetUnansweredSince(PermitAlert alert, Dossier dossier)
    {
        if (dossier.Messages is not [.., var latest])
        {
            return null;
        }

        if (alert.WaitingSince >= latest.First && alert.WaitingSince > dossier.ProcessedAt)
        {
            return alert.WaitingSince;
        }

        return latest.First > dossier.ProcessedAt ? latest.First : latest.Last;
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

    private static AlertCloseReason GetCloseReason(AlertCode code, Dossier dossier) =>
        (code, dossier.State) switch
        {
            _ when dossier.IsDetached => AlertCloseReason.NoLongerApplies,
            (AlertCode.TooLong, DossierState.Closed) when dossier.AllowsLongPermit => AlertCloseReason.NoLongerApplies,
            (_, DossierState.Closed) when EmailedAlertCodes.Contains(code) => AlertCloseReason.DatesCorrected,
            (AlertCode.MessageAfterAcceptance, DossierState.Closed) => AlertCloseReason.Answered,
            (AlertCode.MessageAfterRefusal, DossierState.Refused) => AlertCloseReason.Answered,
            (AlertCode.MessageAfterFiling, DossierState.WithoutContinuation) => AlertCloseReason.Answered,
            (AlertCode.ReceivedTooLong, DossierState.Received)
            or (AlertCode.InitiatedTooLong, DossierState.Initiated) => AlertCloseReason.DeadlineRecalculated,
            (_, DossierState.Initiated) => AlertCloseReason.Initiated,
            (_, DossierState.Received) => AlertCloseReason.Received,
            (_, DossierState.Closed) => AlertCloseReason.Accepted,
            (_, DossierState.Refused) => AlertCloseReason.Refused,
            (_, DossierState.WithoutContinuation) => AlertCloseReason.Dismissed,
            _ => AlertCloseReason.StateUnknown,
        };
}
