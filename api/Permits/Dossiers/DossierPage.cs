namespace Actors.Api.Permits;

/// <summary>One page of the list of dossiers.</summary>
/// <param name="Items">The dossiers on this page.</param>
/// <param name="Total">The number of matching dossiers across all pages.</param>
/// <param name="CompleteFrom">
/// The first day from which no dossier is missing, or null if none is. The figures also count the earlier dossiers that
/// were erased or have expired.
/// </param>
internal sealed record DossierPage(IReadOnlyList<DossierSummary> Items, int Total, DateOnly? CompleteFrom);
