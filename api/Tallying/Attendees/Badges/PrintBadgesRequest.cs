namespace Actors.Api.Tallying.Attendees;

/// <summary>Selects the badges to print, and their format.</summary>
/// <param name="Type">If set, only certificates of this ticket type are printed.</param>
/// <param name="Since">If set, only certificates created or changed since this time are printed.</param>
/// <param name="Certificates">If set, exactly these certificates are printed, and the filters do not apply.</param>
/// <param name="LabelsToSkip">The number of labels to leave blank on a partly used first sheet.</param>
/// <param name="Part">Which PDF to return, starting at 1, if the campaign's labels need more than one.</param>
internal sealed record PrintBadgesRequest(
    string Format,
    string? Type = null,
    DateTimeOffset? Since = null,
    IReadOnlyList<Guid>? Certificates = null,
    int LabelsToSkip = 0,
    int Part = 1
)
{
    public const int MaxCertificates = 100;
}
