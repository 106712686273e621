namespace Actors.Permits;

/// <summary>A dossier: what it says, and the alerts that follow from it and from the time.</summary>
[Alias("actors.permits.case")]
public interface IDossierGrain : IGrainWithStringKey
{
    /// <summary>Takes what the source says now; durable when it returns. The same again changes nothing.</summary>
    /// <param name="isBulk">Whether it comes with many others: then nobody asks for it soon.</param>
    [Alias("save")]
    Task<SaveDossierStatus> SaveAsync(Dossier record, bool isBulk);

    /// <summary>Forgets the dossier with its alerts and its permit; false when there was none.</summary>
    [Alias("delete"), AtMostOnce]
    Task<bool> DeleteAsync();

    [Alias("get")]
    Task<DossierInfo?> GetAsync();

    /// <summary>Looks at it by the clock: delays that are over, mails that are due; whether anything had changed.</summary>
    [Alias("wake")]
    Task<bool> WakeAsync();

    /// <summary>Notes what the staff did with an alert; null when there is none with this code.</summary>
    [Alias("change-alert")]
    Task<PermitAlert?> ChangeAlertAsync(ChangeAlert change);

    /// <summary>Forgets its alerts and what the staff noted; those whose cause lasts come again when it is looked at next. Whether there were any.</summary>
    [Alias("forget-alerts")]
    Task<bool> ForgetAlertsAsync();

    /// <summary>Tells an alert by mail, if it is still to be told; how that stands now.</summary>
    [Alias("mail-alert")]
    Task<AlertMail> MailAlertAsync(AlertCode code);

    /// <summary>Issues the permit as a certificate that readers check offline; the same campaign again gets the same one.</summary>
    [Alias("issue")]
    Task<IssueOutcome> IssueAsync(string campaign);
}

/// <summary>What became of a dossier that was saved.</summary>
[GenerateSerializer, Alias("actors.permits.save-status")]
public enum SaveDossierStatus
{
    Saved,
    Unchanged,
    Outdated,
}

/// <summary>A dossier as the staff sees it.</summary>
/// <param name="NextLook">When the clock alone may change something, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.case-info")]
public sealed record DossierInfo(
    Dossier Record,
    ImmutableArray<PermitAlert> Alerts,
    DateTimeOffset SavedAt,
    DateTimeOffset? NextLook,
    DossierCertificate? Certificate
);

/// <summary>A permit that readers check.</summary>
/// <param name="IsStale">Whether the dossier says something that the certificate does not say yet.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.certificate")]
public sealed record DossierCertificate(Guid Id, string Campaign, bool IsStale);

/// <summary>What the staff does with an alert; a null changes nothing.</summary>
/// <param name="Comment">A note, at most 2,000 characters; empty removes it.</param>
/// <param name="SnoozedUntil">Until when nobody wants to see it; a past time ends that.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.change-alert")]
public sealed record ChangeAlert(
    AlertCode Code,
    string By,
    bool? IsHandled,
    string? Comment,
    DateTimeOffset? SnoozedUntil
);

[GenerateSerializer, Immutable, Alias("actors.permits.issue-outcome")]
public sealed record IssueOutcome(IssueStatus Status, DossierCertificate? Certificate);

/// <summary>The ways in which issuing a certificate can end.</summary>
[GenerateSerializer, Alias("actors.permits.issue-status")]
public enum IssueStatus
{
    Issued,
    UnknownDossier,
    UnknownCampaign,

    /// <summary>The dossier is no permit that holds: not accepted, without dates, or over.</summary>
    NotValid,
}
