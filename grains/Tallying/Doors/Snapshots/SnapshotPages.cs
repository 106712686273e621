using System.Numerics;

namespace Actors.Tallying.Doors;

/// <summary>
/// Assigns tickets to the pages of a snapshot. <c>web/src/tallying/snapshot/format.ts</c> has the same hash, and both
/// are tested against <c>tests/snapshot/cases.json</c>.
/// </summary>
public static class SnapshotPages
{
    private const int TicketsPerPage = 256;
    private const int UuidLength = 36;
    private const uint FnvOffsetBasis = 2_166_136_261;
    private const uint FnvPrime = 16_777_619;

    /// <summary>Returns the lowest power of two that leaves at most 256 tickets per page on average.</summary>
    public static int GetCount(int tickets)
    {
        var needed = Math.Max(1, (tickets + TicketsPerPage - 1) / TicketsPerPage);
        return (int)BitOperations.RoundUpToPowerOf2((uint)needed);
    }

    /// <summary>Returns a ticket's page. The UUID is hashed (FNV-1a), because clients may choose it.</summary>
    public static int GetNumber(Guid ticket, int pageCount)
    {
        Span<byte> text = stackalloc byte[UuidLength];
        ticket.TryFormat(text, out _);
        var hash = FnvOffsetBasis;
        foreach (var character in text)
        {
            hash = unchecked((hash ^ character) * FnvPrime);
        }

        return (int)(hash % (uint)pageCount);
    }
}
