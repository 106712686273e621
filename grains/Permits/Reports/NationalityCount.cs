namespace Actors.Permits;

/// <summary>The number of dossiers with one nationality.</summary>
/// <param name="Nationality">The nationality as entered in the form, or an empty string if it is unknown.</param>
public sealed record NationalityCount(string Nationality, int Count);
