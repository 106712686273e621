namespace Actors.Tallying.Sources;

/// <summary>A file and the tickets of its event do not fit into memory together.</summary>
public sealed class PlanTooLargeException(int ticketCount, int maxRows)
    : Exception("The plan does not fit into memory.")
{
    public int TicketCount => ticketCount;

    /// <summary>The number of the file's rows that fit.</summary>
    public int MaxRows => maxRows;
}
