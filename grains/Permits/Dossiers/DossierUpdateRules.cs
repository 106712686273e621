namespace Actors.Permits;

/// <summary>Compares an incoming dossier with the stored one.</summary>
internal static class DossierUpdateRules
{
    public static SaveDossierStatus GetStatus(StoredDossier stored, Dossier incoming)
    {
        // A new source must take the dossier over even with an older version, or the dossier would still count as
        // left from the previous source.
        var isFromAnotherSource =
            stored.Record.Origin is not null && incoming.Origin is not null && stored.Record.Origin != incoming.Origin;
        var isOutdated = stored.Record.UpdatedAt > incoming.UpdatedAt || IsDamagedCopy(stored.Record, incoming);
        if (isOutdated && !isFromAnotherSource)
        {
            return SaveDossierStatus.Outdated;
        }

        return DossierCodec.AreSame(stored.Record, incoming) ? SaveDossierStatus.Unchanged : SaveDossierStatus.Saved;
    }

    public static SaveDossierStatus GetStatus(StoredDossier stored, EnterPermit command)
    {
        if (HasValues(stored, command))
        {
            // A retried call must still count for the import that made the change.
            var isRetry = stored.Imports is [.., var last] && last.ImportId == command.ImportId;
            return isRetry ? SaveDossierStatus.Saved : SaveDossierStatus.Unchanged;
        }

        return command.MayReplace ? SaveDossierStatus.Saved : SaveDossierStatus.NumberTaken;
    }

    /// <summary>A repeated command changes no value, and must not end the new holder's codes.</summary>
    public static bool IsTransfer(StoredDossier stored, EnterPermit command) =>
        command is { IsNewHolder: true, MayReplace: true } && !HasValues(stored, command);

    public static bool DiffersOnlyInOrigin(Dossier stored, Dossier incoming) =>
        stored.Origin != incoming.Origin && DossierCodec.AreSame(stored with { Origin = incoming.Origin }, incoming);

    /// <summary>Returns whether the incoming dossier is not newer, and lacks its state or all its form's answers.</summary>
    /// <remarks>Any other difference is accepted, because the same version is read again when the mapping changes.</remarks>
    private static bool IsDamagedCopy(Dossier stored, Dossier incoming)
    {
        if (stored.UpdatedAt is null || incoming.UpdatedAt > stored.UpdatedAt)
        {
            return false;
        }

        return incoming.State == stored.State
            ? HasAnswers(stored) && !HasAnswers(incoming)
            : incoming.State is DossierState.Unknown;
    }

    private static bool HasAnswers(Dossier dossier) =>
        dossier
            is not { FirstName: null, LastName: null, BirthDate: null, Nationality: null, Starts: null, Ends: null };

    private static bool HasValues(StoredDossier stored, EnterPermit command)
    {
        var terms = stored.Record.ListTerms();
        var values = ManualPermits.ToEntry(stored.Record).WithTerm(command.Entry.GetTerm());
        return values == command.Entry && terms.Apply(command).SequenceEqual(terms);
    }
}
