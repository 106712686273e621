namespace Actors.Permits;

/// <summary>An alert that has opened or reopened, as a webhook event reports it.</summary>
/// <param name="Dossier">The dossier's ID.</param>
/// <param name="Code">The number of the alert's rule.</param>
/// <param name="Text">What the code means, in the organisation's default language.</param>
/// <param name="Group">The department that processes the dossier.</param>
public sealed record OpenedAlert(string Dossier, int Code, string Text, DossierGroup Group);
