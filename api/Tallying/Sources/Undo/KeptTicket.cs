namespace Actors.Api.Tallying.Sources;

/// <summary>A ticket that an undo leaves as it is.</summary>
/// <param name="Name">Empty if the attendee was erased, or if the caller may not read attendees.</param>
/// <param name="Reason">
/// What has happened since the import: scanned, mailed, edited, erased, or unscheduled if its date is gone.
/// </param>
/// <param name="Added">Whether the import added the ticket. It is false for an erased one.</param>
public sealed record KeptTicket(Guid CertificateId, string Name, string Reason, bool Added)
{
    /// <summary>The local times of the ticket's session, such as <c>2027-01-13 14:30–15:00</c>, or null.</summary>
    public string? Session { get; init; }

    internal static KeptTicket From(
        BulkItem item,
        Dictionary<Guid, CertificateInfo> tickets,
        IReadOnlyDictionary<Guid, EventSession> sessions,
        TimeZoneInfo timeZone
    )
    {
        var id = item.Replacement ?? item.Certificate;
        var ticket = tickets.GetValueOrDefault(id);
        var name = ticket is null ? null : BulkActionClient.GetName(ticket);
        var session = sessions.GetValueOrDefault(ticket?.SessionId ?? Guid.Empty);
        return new(id, name ?? "", $"{item.Undo}".ToLowerInvariant(), item.WasAdded is true)
        {
            Session = session is null ? null : SessionTexts.FormatCell(session, timeZone),
        };
    }

    internal static LocalizableText Describe(UndoOutcome reason) =>
        reason switch
        {
            UndoOutcome.Scanned => Translatable("Scanned or ticked in the register since the import"),
            UndoOutcome.Mailed => Translatable("Emailed since the import"),
            UndoOutcome.Erased => Translatable("Erased since the import"),
            UndoOutcome.Unscheduled => Translatable("Its date was called off or deleted"),
            _ => Translatable("Edited or replaced since the import"),
        };
}
