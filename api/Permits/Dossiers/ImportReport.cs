namespace Actors.Api.Permits;

/// <summary>The result of an import.</summary>
/// <param name="Saved">The number of dossiers that were created or updated.</param>
/// <param name="Unchanged">The number of dossiers that were identical to the stored version.</param>
/// <param name="Outdated">The number of dossiers that were ignored because a newer version is stored.</param>
/// <param name="RefusedCount">The number of rejected lines.</param>
/// <param name="Refused">The first 1,000 rejected lines.</param>
/// <param name="Repeated">
/// The first 1,000 lines that repeat the dossier key of an earlier line. The most recently updated version of such a
/// dossier is kept. Only the first million dossiers are checked for repeats.
/// </param>
/// <param name="Erased">The number of dossiers that were ignored because they were erased on request.</param>
/// <param name="Expired">The number of dossiers that were ignored because retention has deleted them.</param>
internal sealed record ImportReport(
    long Saved,
    long Unchanged,
    long Outdated,
    long RefusedCount,
    IReadOnlyList<RejectedImportLine> Refused,
    IReadOnlyList<RepeatedImportLine> Repeated,
    long Erased,
    long Expired
);
