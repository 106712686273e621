namespace Actors.Api.Permits;

/// <summary>The error responses of the permit endpoints.</summary>
internal static class PermitProblems
{
    public static readonly Problem DossierUnknown = new(
        "dossier_unknown",
        404,
        Translatable("This dossier does not exist.")
    );
    public static readonly Problem AlertUnknown = new(
        "alert_unknown",
        404,
        Translatable("The dossier has no alert with this code.")
    );
    public static readonly Problem ReportUnknown = new(
        "report_unknown",
        404,
        Translatable("This report does not exist.")
    );
    public static readonly Problem ScheduleUnknown = new(
        "schedule_unknown",
        404,
        Translatable("This schedule does not exist.")
    );
    public static readonly Problem RunUnknown = new("run_unknown", 404, Translatable("This run does not exist."));
    public static readonly Problem CampaignUnknown = new(
        "campaign_unknown",
        404,
        Translatable("This event does not exist.")
    );
    public static readonly Problem DossierOutdated = new(
        "outdated",
        409,
        Translatable("A newer version of the dossier is already stored.")
    );
    public static readonly Problem DossierErased = new(
        "dossier_erased",
        409,
        Translatable("This dossier was erased on request and cannot be stored again. Stop sending it.")
    );
    public static readonly Problem DossierExpired = new(
        "dossier_expired",
        409,
        Translatable(
            "This dossier was deleted at the end of its retention period. Send it again only if it is reopened or decided again."
        )
    );
    public static readonly Problem SourceChanged = new(
        "source_changed",
        409,
        Translatable("Nothing was done, because the source has changed or is being read again.")
    );
    public static readonly Problem NoValidPermit = new(
        "permit_not_valid",
        409,
        Translatable("The dossier has no valid permit.")
    );
    public static readonly Problem PermitUnknown = new(
        "permit_unknown",
        404,
        Translatable("This permit does not exist.")
    );
    public static readonly Problem PermitFromSource = new(
        PermitRefusals.FromSource.Code,
        409,
        PermitRefusals.FromSource.Text
    );
    public static readonly Problem NumberTaken = new(
        PermitRefusals.NumberTaken.Code,
        409,
        PermitRefusals.NumberTaken.Text
    );
    public static readonly Problem PermitWithdrawn = new(
        "permit_withdrawn",
        409,
        Translatable("A permit with this holder or reference was withdrawn. Reinstate it, or confirm the new one.")
    );
    public static readonly Problem PermitOverlaps = new(
        "permit_overlaps",
        409,
        Translatable("Another permit has this holder or reference on some of these days.")
    );
    public static readonly Problem NumberRetired = new(
        PermitRefusals.NumberRetired.Code,
        409,
        PermitRefusals.NumberRetired.Text
    );
    public static readonly Problem TermOverlaps = new(
        "term_overlaps",
        409,
        Translatable("The permit is already valid on some of these days.")
    );
    public static readonly Problem OnlyTerm = new(
        "only_term",
        409,
        Translatable("This is the permit’s only term. Withdraw or delete the permit instead.")
    );

    public static bool IsDuplicate(Problem problem) => problem == PermitWithdrawn || problem == PermitOverlaps;

    /// <summary>Returns why an entered permit was not stored, or null if it was.</summary>
    public static Problem? FindRefusal(SaveDossierStatus status) =>
        status switch
        {
            SaveDossierStatus.Saved or SaveDossierStatus.Unchanged => null,
            SaveDossierStatus.NumberTaken => NumberTaken,
            _ => NumberRetired,
        };
}
