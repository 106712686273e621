namespace Actors.Api.Permits;

/// <summary>An alert that a dossier needs attention, for example because it is overdue.</summary>
/// <param name="DossierId">The dossier's key.</param>
/// <param name="Code">The numeric code of the rule that raised the alert.</param>
/// <param name="Message">The description of the alert, in the language of the request.</param>
/// <param name="Url">The dossier's URL in démarche numérique.</param>
/// <param name="OpenedAt">When the cause was detected.</param>
/// <param name="ClosedAt">When the cause was resolved, or null while the alert is open.</param>
/// <param name="ClosedBecause">Why the alert was closed, in the language of the request. Null while open.</param>
/// <param name="HandledAt">When a staff member marked the alert as handled, or null.</param>
/// <param name="SnoozedUntil">The time until which the alert is snoozed, or null.</param>
/// <param name="Mail">The status of the email to the applicant.</param>
/// <param name="MailAt">When that email was queued or blocked, or null.</param>
/// <param name="Instructors">The email addresses of all past and current instructors of the dossier.</param>
public sealed record AlertResponse(
    string DossierId,
    int Code,
    string Message,
    DossierGroup Group,
    string Url,
    DossierState State,
    DateTimeOffset OpenedAt,
    DateTimeOffset? ClosedAt,
    string? ClosedBecause,
    DateTimeOffset? HandledAt,
    string? HandledBy,
    string? Comment,
    DateTimeOffset? SnoozedUntil,
    AlertMail Mail,
    DateTimeOffset? MailAt,
    IReadOnlyList<string> Instructors
)
{
    /// <summary>Since when the dossier or the message has waited, which can be long before the alert was opened.</summary>
    public DateTimeOffset WaitingSince { get; init; }

    /// <summary>Whether the queued email failed for one of its recipients. It is known only in the list of alerts.</summary>
    public bool? MailFailed { get; init; }

    /// <summary>The applicant's name. Null if the dossier has none, and in the response to a change.</summary>
    public string? ApplicantName { get; init; }

    /// <summary>The email addresses of the dossier's current instructors. Null in the response to a change.</summary>
    public IReadOnlyList<string>? CurrentInstructors { get; init; }

    /// <param name="dossier">The alert's dossier, or null if the caller may lack the scope to read it.</param>
    public static AlertResponse From(PermitAlert alert, Dossier? dossier, DossierLinks links, Language language) =>
        new(
            alert.Key,
            (int)alert.Code,
            language.Translate(AlertTexts.Describe(alert.Code)),
            alert.Group,
            links.GetUrl(alert.Key),
            alert.State,
            alert.OpenedAt,
            alert.ClosedAt,
            AlertTexts.DescribeCloseReason(alert) is { } reason ? language.Translate(reason) : null,
            alert.HandledAt,
            alert.HandledBy,
            alert.Comment,
            alert.SnoozedUntil,
            alert.Mail,
            alert.MailAt,
            alert.Instructors.Split(", ", StringSplitOptions.RemoveEmptyEntries)
        )
        {
            WaitingSince = alert.WaitingSince ?? alert.OpenedAt,
            ApplicantName = dossier is null ? null : DossierSummary.GetApplicantName(dossier),
            CurrentInstructors = dossier?.Instructors,
        };
}
