using Actors.Webhooks;

namespace Actors.Permits;

/// <summary>One dossier's part of a batch of writes.</summary>
/// <remarks>Its rows are derived before it joins the batch, so that an error in them fails no other dossier.</remarks>
internal sealed class DossierWrite(StoredDossier changed)
{
    public Dossier Record { get; } = changed.Record;

    public string Key => Record.Key;

    public bool IsNew { get; } = changed.Version == 1;

    public object CaseRow { get; } = DossierRow.CreateCase(changed);

    public object? PermitRow { get; } = DossierRow.CreatePermit(changed);

    public IReadOnlyList<object> AlertRows { get; } = [.. DossierRow.ListAlerts(changed)];

    public IReadOnlyList<object> TermRows { get; } =
        ManualPermits.IsKey(changed.Record.Key) ? [.. DossierRow.ListEarlierTerms(changed.Record)] : [];

    public object? ReminderRow { get; } =
        ManualPermits.IsKey(changed.Record.Key) ? DossierRow.CreateReminder(changed) : null;

    public required IReadOnlyList<RecordFacts> Facts { get; init; }

    public required IReadOnlyList<HistoryEntry> History { get; init; }

    public required IReadOnlyList<WebhookEvent> Events { get; init; }

    /// <summary>Whether the holder is new, so that no earlier reminder counts, even if it was sent.</summary>
    public required bool IsTransfer { get; init; }
}
