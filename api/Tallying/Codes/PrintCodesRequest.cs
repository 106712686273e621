namespace Actors.Api.Tallying;

/// <summary>The request to print QR codes as badges or labels.</summary>
/// <param name="Certificate">If set, only this certificate is printed.</param>
/// <param name="Since">If set, only certificates created or changed since this time are printed.</param>
/// <param name="LabelsToSkip">The number of labels to leave blank on a partly used first sheet.</param>
/// <param name="Part">Which PDF to return, starting at 1, if the campaign's labels need more than one.</param>
internal sealed record PrintCodesRequest(
    string Format,
    Guid? Certificate,
    DateTimeOffset? Since,
    int LabelsToSkip,
    int Part
);
