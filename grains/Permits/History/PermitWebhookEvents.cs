using Actors.Webhooks;

namespace Actors.Permits;

/// <summary>Creates the webhook events that report the changes of a permit.</summary>
/// <remarks>
/// They follow the list of permits: <see cref="Issued"/> when an ID enters it, and <see cref="Deleted"/> or
/// <see cref="Erased"/> when it leaves, whatever becomes of the dossier.
/// </remarks>
internal static class PermitWebhookEvents
{
    public static ChangeEventType<PermitIds> Issued { get; } = new("permit.issued", Translatable("Permit issued"));

    public static ChangeEventType<PermitIds> Changed { get; } = new("permit.changed", Translatable("Permit changed"));

    public static ChangeEventType<PermitIds> Renewed { get; } = new("permit.renewed", Translatable("Permit renewed"));

    public static ChangeEventType<PermitIds> Withdrawn { get; } =
        new("permit.withdrawn", Translatable("Permit withdrawn"));

    public static ChangeEventType<PermitIds> Reinstated { get; } =
        new("permit.reinstated", Translatable("Permit reinstated"));

    public static ChangeEventType<PermitIds> Deleted { get; } = new("permit.deleted", Translatable("Permit deleted"));

    public static ChangeEventType<PermitIds> Erased { get; } = new("permit.erased", Translatable("Permit erased"));

    /// <summary>Returns the events of a write, at most one of each type.</summary>
    /// <param name="history">The entries that <see cref="PermitChanges"/> has found for it.</param>
    public static WebhookEvent[] FromWrite(
        StoredDossier? old,
        StoredDossier next,
        IEnumerable<HistoryEntry> history,
        DateTimeOffset now
    )
    {
        var actor = ActorContext.Current;
        if (old is null || !PermitChanges.GrantsPermit(old))
        {
            return Create(Issued, next.Record, actor, now);
        }

        return PermitChanges.GrantsPermit(next)
            ? [.. ListChanges(old, next, history).SelectMany(type => Create(type, next.Record, actor, now))]
            : Create(Deleted, old.Record, actor, now);
    }

    public static WebhookEvent[] FromRemoval(StoredDossier old, DossierRemoval removal) =>
        Create(
            removal.Kind is DossierRemovalKind.Erased ? Erased : Deleted,
            old.Record,
            ActorContext.Current,
            removal.At
        );

    /// <summary>Returns the event about a dossier's permit, or none if it grants none or is a sample.</summary>
    public static WebhookEvent[] Create(
        ChangeEventType<PermitIds> type,
        Dossier record,
        Actor actor,
        DateTimeOffset now
    )
    {
        if (ManualPermits.IsSampleKey(record.Key) || PermitRules.CreatePermit(record) is not { } permit)
        {
            return [];
        }

        // One reading of the source can change thousands of permits, so its events are joined like those of a file.
        var author = actor.Kind is ActorKind.Source ? actor.Through(ParentOperation.Import) : actor;

        // The version cannot identify the write: it starts again when a deleted permit is entered anew.
        return type.Create($"{Guid.NewGuid()}", now, author, [new(record.Key, permit.Number, record.Reference)]);
    }

    private static IEnumerable<ChangeEventType<PermitIds>> ListChanges(
        StoredDossier old,
        StoredDossier next,
        IEnumerable<HistoryEntry> history
    )
    {
        var kinds = history.Select(entry => entry.Kind).ToList();
        if (kinds.Exists(IsCorrection) || DiffersWithoutEntry(old.Record, next.Record))
        {
            yield return Changed;
        }

        if (kinds.Contains(PermitChangeKinds.Renewed))
        {
            yield return Renewed;
        }

        // The history also has an entry when staff only confirm a withdrawal.
        if (old.WithdrawnAt.HasValue != next.WithdrawnAt.HasValue)
        {
            yield return next.WithdrawnAt is null ? Reinstated : Withdrawn;
        }
    }

    private static bool IsCorrection(string kind) =>
        kind
            is PermitChangeKinds.Corrected
                or PermitChangeKinds.TermChanged
                or PermitChangeKinds.TermRemoved
                or PermitChangeKinds.HolderChanged
                or PermitChangeKinds.SheetReplaced
                or PermitChangeKinds.Detached;

    /// <summary>Finds what only a source can change: the number, the order of fields, and a date that is no term.</summary>
    private static bool DiffersWithoutEntry(Dossier old, Dossier next) =>
        old.Number != next.Number
        || old.IsIntroduction != next.IsIntroduction
        || !old.Fields.SequenceEqual(next.Fields)
        || (next.ListTerms().IsEmpty && (old.Starts, old.Ends) != (next.Starts, next.Ends));
}
