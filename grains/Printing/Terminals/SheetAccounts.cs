namespace Actors.Printing;

/// <summary>Charges the sheets that a terminal has printed, and releases those that were reserved for it.</summary>
internal sealed partial class SheetAccounts(
    PrintLog printLog,
    PrintingInstruments instruments,
    IGrainFactory grains,
    ILogger<TerminalGrain> logger
)
{
    /// <param name="begunAt">When printing began. A terminal that was offline can report it days later.</param>
    public async Task ChargeAsync(string terminalId, IEnumerable<QueuedFile> printed, DateTimeOffset begunAt)
    {
        // Quotas, statistics and webhooks are about members' documents.
        foreach (var file in printed.Where(file => !BadgeJob.IsBadge(file)))
        {
            await printLog.AddAsync(
                new PrintLogEntry(file.Print, file.File, file.Owner, terminalId, begunAt, file.Sheets),
                CancellationToken.None
            );
            instruments.Sheets.Add(file.Sheets);
        }
    }

    /// <summary>Removes quota reservations, and returns the members for whom that succeeded.</summary>
    public async Task<List<long>> ReleaseAsync(string terminalId, ImmutableArray<PendingQuotaRelease> releases)
    {
        var released = new List<long>();
        foreach (var member in releases.GroupBy(release => release.Member))
        {
            try
            {
                await grains.GetPrintQuotaGrain(member.Key).ReleaseAsync([.. member.Select(release => release.Print)]);
                released.Add(member.Key);
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                // The next state change, such as a QR token rotation, tries again to remove the reservations.
                LogReleaseFailed(exception, terminalId);
            }
        }

        return released;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Failed to release the sheets of a job at terminal {Terminal}.")]
    private partial void LogReleaseFailed(Exception exception, string terminal);
}
