namespace Actors.Tallying.Ticketing;

/// <summary>The SQL that relates a certificate to its ticket and its holder. See <see cref="TicketLineage"/>.</summary>
/// <remarks>
/// A parameter named <c>row</c> or <c>other</c> is an alias of <c>tally_certificate</c>. The others are expressions
/// for a UUID, whose columns must be qualified. Only later certificates are in the index, so these cost little.
/// </remarks>
public static class TicketSql
{
    /// <summary>Returns <see cref="CertificateInfo.TicketId"/>.</summary>
    public static string TicketId(string row) => $"coalesce({row}.ticket_id, {row}.certificate)";

    /// <summary>Returns <see cref="CertificateInfo.HolderId"/>.</summary>
    public static string HolderId(string row) => $"coalesce({row}.holder_id, {row}.certificate)";

    /// <summary>Returns <see cref="CertificateInfo.Ordinal"/>.</summary>
    public static string Ordinal(string row) => $"coalesce({row}.ordinal, 0)";

    /// <summary>Returns the condition that a ticket has no session. With the campaign, it can use an index.</summary>
    public static string HasNoSession(string row) =>
        $"({row}.signed_until = {CertificateStore.Forever} AND {row}.session_id IS NULL)";

    /// <summary>Returns the ID of a certificate's ticket. An unknown certificate stands for itself.</summary>
    public static string TicketIdOf(string certificate) =>
        $"coalesce((SELECT given.ticket_id FROM tally_certificate given WHERE given.certificate = {certificate}), "
        + $"{certificate})";

    /// <summary>Returns the UUID of a ticket's current certificate, which may be revoked.</summary>
    public static string Current(string ticketId) =>
        $"coalesce((SELECT newest.certificate FROM tally_certificate newest WHERE newest.ticket_id = {ticketId} "
        + $"ORDER BY newest.ordinal DESC LIMIT 1), {ticketId})";

    /// <summary>Returns the UUID of the current certificate of a certificate's ticket.</summary>
    public static string CurrentOf(string certificate) => Current(TicketIdOf(certificate));

    /// <summary>Returns the condition that a row is one of a ticket's certificates.</summary>
    public static string BelongsTo(string row, string ticketId) =>
        $"({row}.certificate = {ticketId} OR {row}.ticket_id = {ticketId})";

    /// <summary>Returns the condition that <paramref name="other"/> came before a row in the same ticket.</summary>
    public static string Precedes(string other, string row) =>
        $"({row}.ticket_id IS NOT NULL AND {BelongsTo(other, $"{row}.ticket_id")} "
        + $"AND {Ordinal(other)} < {row}.ordinal)";

    /// <summary>Like <see cref="Precedes"/>, and both certificates are the same holder's.</summary>
    public static string PrecedesForHolder(string other, string row) =>
        $"({Precedes(other, row)} AND {HolderId(other)} = {row}.holder_id)";

    /// <summary>Returns the condition that a row's ticket has a later certificate, of any holder.</summary>
    public static string IsReplaced(string row) => $"EXISTS ({SelectLater(row)})";

    /// <summary>Returns the condition that a row's holder has got a later certificate.</summary>
    public static string IsReplacedForHolder(string row) =>
        $"EXISTS ({SelectLater(row)} AND successor.holder_id = {HolderId(row)})";

    /// <summary>Returns the condition that a row's ticket has gone to another holder.</summary>
    public static string IsTransferred(string row) =>
        $"EXISTS (SELECT 1 FROM tally_certificate held WHERE held.certificate = {Current(TicketId(row))} "
        + $"AND ({HolderId("held")} <> {HolderId(row)} OR held.is_transfer_lost))";

    private static string SelectLater(string row) =>
        $"SELECT 1 FROM tally_certificate successor WHERE successor.ticket_id = {TicketId(row)} "
        + $"AND successor.ordinal > {Ordinal(row)}";
}
