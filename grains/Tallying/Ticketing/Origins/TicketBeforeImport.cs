namespace Actors.Tallying.Ticketing;

/// <summary>An existing ticket as an import found it. The action may never have followed.</summary>
/// <param name="Result">The <see cref="Hash"/> that the ticket has after the action.</param>
/// <param name="ResultValidity">The validity that the action states.</param>
public sealed record TicketBeforeImport(
    ImportAction Action,
    TicketUsage Usage,
    string Result,
    OwnValidity ResultValidity
)
{
    private const int HashBytes = 8;

    public static TicketBeforeImport Create(ImportAction action, TicketUsage found, CertificateInfo result)
    {
        var values = found.Ticket with { QrText = "", PastTerms = null };
        var validity = new OwnValidity(result.ValidityStart, result.ValidityEnd);
        return new(action, found with { Ticket = values, BeforeImport = null }, Hash(result), validity);
    }

    /// <summary>Returns the attendee's values in the column <c>before_import</c>, for a data request.</summary>
    /// <remarks>The booking is left out, because its buyer is a record of its own.</remarks>
    internal static ImmutableArray<TextPair> ParseFields(string? json)
    {
        if (ColumnTypes.FromJsonOrNull<TicketBeforeImport>(json)?.Usage.Ticket is not { } ticket)
        {
            return [];
        }

        var facts = TicketFacts.List(ticket).Select(fact => new TextPair(fact.Name, fact.Value ?? ""));
        TextPair[] fields = [.. ticket.Data, .. ticket.Metadata, .. facts];
        return [.. fields.Where(pair => pair.Value.Length > 0)];
    }

    /// <summary>Tells the import's change from that of an earlier import, if it was interrupted.</summary>
    internal bool IsResult(CertificateInfo ticket) => Hash(ticket) == Result;

    private static string Hash(CertificateInfo ticket)
    {
        var values = new
        {
            ticket.Data,
            ticket.Metadata,
            ticket.Type,
            ticket.Blocked,
            ticket.Note,
            ticket.GetCurrentTerms().ExtraEntries,
        };
        return Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(ColumnTypes.ToJson(values))), 0, HashBytes);
    }
}
