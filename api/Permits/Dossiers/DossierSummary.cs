namespace Actors.Api.Permits;

/// <summary>A dossier in a list.</summary>
/// <param name="Id">The dossier's key in its source, such as <c>123-456789</c>.</param>
/// <param name="Url">The dossier's URL in démarche numérique.</param>
/// <param name="ApplicantName">The applicant's name, or null if the dossier has none.</param>
/// <param name="SubmittedAt">
/// When the dossier was first submitted. It is an estimate if the source does not say.
/// </param>
/// <param name="DecidedAt">
/// When the dossier was accepted, refused or dismissed, or null. It can be an estimate too.
/// </param>
/// <param name="Faults">What must be corrected in the source, in the language of the request.</param>
internal sealed record DossierSummary(
    string Id,
    string Url,
    string? ApplicantName,
    DossierGroup Group,
    DossierState State,
    DateTimeOffset? SubmittedAt,
    DateTimeOffset? DecidedAt,
    ImmutableArray<string> Faults
)
{
    public static DossierSummary From(Dossier dossier, DossierLinks links, Language language) =>
        new(
            dossier.Key,
            links.GetUrl(dossier.Key),
            GetApplicantName(dossier),
            dossier.Group,
            dossier.State,
            dossier.GetSubmittedAt(),
            dossier.GetDecidedAt(),
            DossierFaultTexts.Translate(DossierCorrections.List(dossier), language)
        );

    public static string? GetApplicantName(Dossier dossier) =>
        $"{dossier.FirstName} {dossier.LastName}".Trim() is { Length: > 0 } name ? name : null;
}
