namespace Actors.Printing;

/// <summary>Gives a print-api terminal one job at a time. There is one instance for each connection.</summary>
/// <remarks>
/// That terminal empties its download folder when a job arrives, although its PDF viewer may not have read the last
/// file yet (print-winapp, <c>PrinterModel.ParseResponseFromSocket</c>). It reports no end, so only a pause helps.
/// </remarks>
internal sealed class JobSpacing(TimeSpan pause)
{
    /// <summary>When each job was sent that the terminal may still download.</summary>
    private readonly Dictionary<Guid, DateTimeOffset?> _sent = [];

    /// <summary>Returns the commands, the jobs that were sent before, and the next job if the pause is over.</summary>
    /// <param name="busyAt">When the terminal last looked up a PIN or downloaded a file, or null.</param>
    /// <returns>Also how long the remaining jobs must wait, or null if there are none.</returns>
    public (ImmutableArray<TerminalQueueItem> Items, TimeSpan? Wait) Select(
        ImmutableArray<TerminalQueueItem> pending,
        DateTimeOffset? busyAt,
        DateTimeOffset now
    )
    {
        foreach (var ended in _sent.Keys.Except(pending.Select(item => item.Id)).ToList())
        {
            _sent.Remove(ended);
        }

        var wait = (_sent.Values.Append(busyAt).Max() + pause - now) ?? TimeSpan.Zero;
        while (wait <= TimeSpan.Zero && pending.FirstOrDefault(IsUnsentJob) is { } next)
        {
            _sent[next.Id] = now;
            wait = pause;
        }

        return (pending.RemoveAll(IsUnsentJob), pending.Any(IsUnsentJob) ? wait : null);
    }

    private bool IsUnsentJob(TerminalQueueItem item) => item.Command is null && !_sent.ContainsKey(item.Id);
}
