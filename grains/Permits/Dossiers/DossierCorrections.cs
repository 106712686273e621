namespace Actors.Permits;

/// <summary>Decides what staff must correct in a dossier at its source.</summary>
public static class DossierCorrections
{
    /// <summary>
    /// Returns the faults of the source record, and the dates that keep an accepted dossier from granting a permit.
    /// <see cref="DossierFaultTexts"/> describes each.
    /// </summary>
    /// <remarks>
    /// The result depends on the dossier alone, because staff can handle and delete alerts without correcting anything.
    /// </remarks>
    public static ImmutableArray<string> List(Dossier dossier)
    {
        var codes = dossier.State is DossierState.Closed ? DossierKind.CheckDates(dossier) : [];
        var faults = codes.Select(FindFault).OfType<DossierFault>();
        return [.. dossier.Faults, .. faults.Select(fault => CodedText.Encode(fault))];
    }

    /// <remarks>A permit of more than twelve months is valid and may be intended, so it only raises an alert.</remarks>
    private static DossierFault? FindFault(AlertCode code) =>
        code switch
        {
            AlertCode.StartMissing => DossierFault.StartMissing,
            AlertCode.EndMissing => DossierFault.EndMissing,
            AlertCode.EndBeforeStart => DossierFault.EndBeforeStart,
            _ => null,
        };
}
