namespace Actors.Permits;

/// <summary>The kind of every dossier from a source or the dossier API, with the rules about its dates.</summary>
public static class DossierKind
{
    public const string Id = "dossiers";

    /// <summary>The longest permit that raises no alert, unless the source's settings allow longer ones.</summary>
    private const int MaxMonths = 12;

    /// <summary>The kind until staff rename it. Its name is the same in English and French.</summary>
    public static PermitKind Default { get; } = new(Id, "Dossiers");

    /// <summary>Returns the ID of a record's kind, or null for an entered permit without one.</summary>
    public static string? GetKindId(this Dossier record) => ManualPermits.IsKey(record.Key) ? record.Kind : Id;

    /// <summary>Returns what is wrong with the permit dates of an accepted dossier. No other kind is judged.</summary>
    internal static IEnumerable<AlertCode> CheckDates(Dossier dossier) =>
        new (AlertCode Code, bool Applies)[]
        {
            (AlertCode.StartMissing, dossier.Starts is null),
            (AlertCode.EndMissing, dossier.Ends is null),
            (AlertCode.EndBeforeStart, dossier.Ends < dossier.Starts),
            // AddMonths falls back to the last day of the month. A permit that starts on 29 February may therefore last
            // until 28 February of the next year.
            (AlertCode.TooLong, !dossier.AllowsLongPermit && dossier.Ends > dossier.Starts?.AddMonths(MaxMonths)),
        }
            .Where(rule => rule.Applies && !dossier.IsIntroduction && dossier.GetKindId() is Id)
            .Select(rule => rule.Code);
}
