namespace Actors.Api.Tallying.Sources;

/// <summary>A ticket that an undo leaves as it is.</summary>
/// <param name="Name">Empty if the attendee was erased, or if the caller may not read attendees.</param>
/// <param name="Reason">What has happened since the import: scanned, mailed, edited or erased.</param>
/// <param name="Added">Whether the import added the ticket. It is false for an erased one.</param>
public sealed record KeptTicket(Guid CertificateId, string Name, string Reason, bool Added)
{
    internal static KeptTicket From(BulkItem item, Dictionary<Guid, string?> names)
    {
        var id = item.Replacement ?? item.Certificate;
        return new(id, names.GetValueOrDefault(id) ?? "", $"{item.Undo}".ToLowerInvariant(), item.WasAdded is true);
    }

    internal static LocalizableText Describe(UndoOutcome reason) =>
        reason switch
        {
            UndoOutcome.Scanned => Translatable("Scanned since the import"),
            UndoOutcome.Mailed => Translatable("Emailed since the import"),
            UndoOutcome.Erased => Translatable("Erased since the import"),
            _ => Translatable("Edited since the import"),
        };
}
