namespace Actors.Permits;

/// <summary>A decision that a monthly report counts.</summary>
/// <param name="Key">The dossier's key, or <see cref="ReportCategory.RemovedKey"/>.</param>
/// <param name="IsLong">Whether the dossier was accepted with a permit that lasts over three months.</param>
/// <param name="Nationality">The nationality as entered in the form, or an empty string if it is unknown.</param>
internal sealed record ReportedDossier(string Key, DossierState State, bool IsLong, string Nationality);
