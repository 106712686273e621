namespace Actors.Tallying.Ticketing;

/// <summary>Finds the IDs under which people hold a ticket's calendar entries and Wallet pass.</summary>
/// <remarks>
/// The ID is the holder's, unless a replacement was sent under its own UUID (<c>has_own_document_id</c>). A calendar or
/// a wallet accepts an update only under the ID that it has. A parameter named <c>row</c> is an alias of
/// <c>tally_certificate</c>.
/// </remarks>
internal static class DocumentIdSql
{
    /// <summary>Returns the latest ID of a certificate's holder, under which updates are sent.</summary>
    public static string Current(string row) =>
        $"""
            coalesce((SELECT sent.certificate FROM tally_certificate sent
              WHERE sent.ticket_id = {row}.ticket_id AND sent.holder_id = {row}.holder_id AND sent.has_own_document_id
              ORDER BY sent.ordinal DESC LIMIT 1), {TicketSql.HolderId(row)})
            """;

    /// <summary>Returns the condition that a certificate's UUID is one of its holder's IDs.</summary>
    public static string WasUsed(string row) =>
        $"({row}.has_own_document_id OR {row}.certificate = {TicketSql.HolderId(row)})";
}
