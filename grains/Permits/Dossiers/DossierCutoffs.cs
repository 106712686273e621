namespace Actors.Permits;

/// <summary>The times before which dossiers have expired. <see cref="DateTimeOffset.MinValue"/> keeps all.</summary>
/// <param name="Saved">Any dossier must have last changed before this time.</param>
/// <param name="Open">An undecided dossier must have last changed before this time.</param>
/// <param name="Decided">The decision, and the end of an accepted dossier's permit, must be before this time.</param>
internal sealed record DossierCutoffs(DateTimeOffset Saved, DateTimeOffset Open, DateTimeOffset Decided);
