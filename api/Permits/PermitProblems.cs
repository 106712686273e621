namespace Actors.Api.Permits;

/// <summary>The error responses of the permit endpoints.</summary>
internal static class PermitProblems
{
    public static readonly Problem DossierUnknown = new("dossier_unknown", 404, "There is no such dossier.");
    public static readonly Problem AlertUnknown = new(
        "alert_unknown",
        404,
        "The dossier has no alert with this code.",
        "Cette alerte n’existe plus : il n’y a rien à faire."
    );
    public static readonly Problem ReportUnknown = new("report_unknown", 404, "There is no such report.");
    public static readonly Problem ScheduleUnknown = new("schedule_unknown", 404, "There is no such schedule.");
    public static readonly Problem CampaignUnknown = new("campaign_unknown", 404, "There is no such campaign.");
    public static readonly Problem DossierOutdated = new(
        "outdated",
        409,
        "A newer version of the dossier is already stored."
    );
    public static readonly Problem NoValidPermit = new("permit_not_valid", 409, "The dossier has no valid permit.");
}
