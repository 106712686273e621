using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Estimates whether a plan fits into the heap, so that a file is refused before it exhausts it.</summary>
/// <remarks>Rows compete for tickets, so a plan holds the whole file, and for a large file also the whole event.</remarks>
internal static class PlanMemory
{
    /// <summary>What the idle process, a batch that is being written and the garbage collector need.</summary>
    private const long ReservedBytes = 100 << 20;

    /// <summary>The measured sizes for attendees with a name and an address, without the file's cells.</summary>
    private const int BytesPerRow = 1_200;
    private const int BytesPerTicket = 1_100;

    /// <summary>Returns how many rows like those of a file can be compared with a number of tickets.</summary>
    public static long GetMaxRows(ImportTable table, int ticketCount)
    {
        var heapBytes = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;
        var freeBytes = heapBytes - ReservedBytes - ((long)ticketCount * BytesPerTicket);
        return (long)(freeBytes / (BytesPerRow + table.Rows.Average(row => row.ByteCount)));
    }
}
