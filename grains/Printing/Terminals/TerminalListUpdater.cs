namespace Actors.Printing;

/// <summary>
/// The state of one <see cref="TerminalGrain"/> activation. Writes it, and passes its changes on to the quotas and to
/// the lists of files and printers.
/// </summary>
internal sealed partial class SavedTerminal(
    PrintingInstruments instruments,
    PrintFileList fileList,
    TerminalIndex index,
    TerminalPrinterList printerList,
    IGrainFactory grains,
    TimeProvider time,
    ILogger<TerminalGrain> logger
)
{
    private IPersistentState<TerminalState> _stored = null!;

    /// <summary>
    /// The terminal's state when the help desk's file list was last updated. Comparing it with the current state shows
    /// which jobs have changed since.
    /// </summary>
    private TerminalState _stateAtLastFileListUpdate = TerminalState.Empty;

    /// <summary>The row that this activation last wrote to the list of printers, or null.</summary>
    private ListedPrinter? _listedPrinter;

    /// <summary>The grain, on which timers are registered.</summary>
    public Grain Grain { get; private set; } = null!;

    /// <summary>The current state. Read-only calls use this copy, so they never see a write in progress.</summary>
    /// <remarks>A change that is assigned here stays in memory until the next write.</remarks>
    public TerminalState State { get; set; } = TerminalState.Empty;

    public string Id => Grain.GetId();

    /// <summary>Takes over the loaded state. The grain calls this on activation, before any other member.</summary>
    public void Attach(Grain grain, IPersistentState<TerminalState> stored)
    {
        Grain = grain;
        _stored = stored;
        State = stored.RecordExists ? stored.State.WithInitializedArrays() : TerminalState.Empty;
    }

    /// <summary>
    /// Saves the state. Then removes the quota reservations of finished prints and updates the lists of files and
    /// printers.
    /// </summary>
    public async Task SaveAndPropagateAsync(TerminalState next)
    {
        await SaveAsync(next);
        await ReleaseQuotaReservationsAsync();
        await UpdateFileListAsync();
        await UpdatePrinterListAsync();
    }

    public async Task SaveAsync(TerminalState next)
    {
        if (!_stored.RecordExists)
        {
            await index.AddAsync(Id, CancellationToken.None);
        }

        next = next.RemoveOldWithdrawn(time.GetUtcNow());
        await Grain.StoreAsync(_stored, next);
        if (instruments.Jobs.Enabled)
        {
            foreach (var (_, reached) in GetJobStates(next).Except(GetJobStates(State)))
            {
                instruments.Jobs.Increment(reached.ToString());
            }
        }

        State = next;

        static IEnumerable<(Guid, PrintState)> GetJobStates(TerminalState terminal) =>
            terminal.GetJobs().Select(job => (job.Id, job.Progress.State));
    }

    public async Task UpdateFileListAsync()
    {
        try
        {
            await fileList.SetProgressAsync(
                GetProgress(State).Except(GetProgress(_stateAtLastFileListUpdate)),
                CancellationToken.None
            );
            _stateAtLastFileListUpdate = State;
        }
        catch (IOException exception)
        {
            // Do not fail the print. The next state change, such as a QR token rotation, retries the update.
            LogListUpdateFailed(exception, Id);
        }

        IEnumerable<FileProgress> GetProgress(TerminalState terminal) =>
            terminal.GetJobs().SelectMany(job => (job.FileIds ?? []).Select(file => FileProgress.From(file, Id, job)));
    }

    private async Task ReleaseQuotaReservationsAsync()
    {
        var releases = State.Releases ?? [];
        foreach (var member in releases.GroupBy(release => release.Member))
        {
            try
            {
                await grains.GetPrintQuotaGrain(member.Key).ReleaseAsync([.. member.Select(release => release.Print)]);

                // Update only the in-memory state. After a crash, the same reservations are released again, which is
                // harmless.
                State = State.RemovePendingReleases(member.Key);
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                // The next state change, such as a QR token rotation, tries again to remove the reservations.
                LogReleaseFailed(exception, Id);
            }
        }
    }

    private async Task UpdatePrinterListAsync()
    {
        var printer = State.ToListedPrinter();
        if (printer is null || printer == _listedPrinter)
        {
            return;
        }

        try
        {
            await printerList.SetAsync(Id, printer, CancellationToken.None);
            _listedPrinter = printer;
        }
        catch (IOException exception)
        {
            // Do not fail the print. The next state change, such as a QR token rotation, retries the update.
            LogPrinterListUpdateFailed(exception, Id);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Failed to write the job progress of terminal {Terminal} to the file list."
    )]
    private partial void LogListUpdateFailed(Exception exception, string terminal);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Failed to release the sheets of a job at terminal {Terminal}.")]
    private partial void LogReleaseFailed(Exception exception, string terminal);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Failed to list the printer of terminal {Terminal}.")]
    private partial void LogPrinterListUpdateFailed(Exception exception, string terminal);
}
