namespace Actors.Permits;

/// <summary>The kind of every dossier from a source or the dossier API.</summary>
public static class DossierKind
{
    public const string Id = "dossiers";

    /// <summary>The kind until staff rename it. Its name is the same in English and French.</summary>
    public static PermitKind Default { get; } = new(Id, "Dossiers");

    /// <summary>Returns the ID of a record's kind, or null for an entered permit without one.</summary>
    public static string? GetKindId(this Dossier record) => ManualPermits.IsKey(record.Key) ? record.Kind : Id;
}
