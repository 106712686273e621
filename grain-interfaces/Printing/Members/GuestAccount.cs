namespace Actors.Printing;

/// <summary>The quota account that all guests share. A guest is a person who prints without being a member.</summary>
/// <remarks>
/// Its ID stands in for a member ID in jobs, in the print log and in refunds. Guests' sheets are therefore reserved,
/// charged, released and refunded by the same code as members' sheets.
/// </remarks>
public static class GuestAccount
{
    /// <summary>No member has this ID, because member IDs start at 1.</summary>
    public const long Id = 0;
}
