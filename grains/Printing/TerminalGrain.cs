namespace Actors.Printing;

/// <inheritdoc cref="ITerminalGrain"/>
internal sealed partial class TerminalGrain(
    [PersistentState("terminal")] IPersistentState<TerminalState> state,
    PrintFacts facts,
    PrintingInstruments instruments,
    PrintFileList list,
    IOptions<PrintingOptions> options,
    TimeProvider time,
    ILogger<TerminalGrain> log
) : Grain, ITerminalGrain
{
    private readonly PrintingOptions _options = options.Value;

    /// <summary>What is known to be stored: interleaved readers never see a write that is under way.</summary>
    private TerminalState _state = TerminalState.None;

    /// <summary>The state whose jobs are known to be in the staff's list of files.</summary>
    private TerminalState _listed = TerminalState.None;

    private string Id => this.GetId();

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _state = state.RecordExists ? state.State.Whole() : TerminalState.None;
        return Task.CompletedTask;
    }

    public Task<QueueStatus> PrintAsync(QueuePrint command) =>
        QueueAsync(new TerminalItem(command.Id, command.Files, Command: null), command.Token);

    public Task<QueueStatus> CommandAsync(Guid id, TerminalCommand command) =>
        QueueAsync(new TerminalItem(id, Files: [], command), token: null);

    public Task<PrintJobInfo?> GetJobAsync(Guid job) =>
        Task.FromResult(_state.Find(job)?.Describe() ?? _state.Ended.FirstOrDefault(ended => ended.Id == job));

    public async Task<CancelStatus> CancelAsync(Guid job)
    {
        if (_state.Find(job) is not { } found)
        {
            return _state.Ended.FirstOrDefault(ended => ended.Id == job) switch
            {
                null => CancelStatus.Unknown,
                { Progress.State: PrintState.Cancelled } => CancelStatus.Cancelled,
                _ => CancelStatus.Taken,
            };
        }

        // print-api's terminal prints what it was sent, and asks nobody
        if (
            found.IsTaken
            || found.IsPlain
            || !found.Fetched.IsEmpty
            || (IsConnected && !_connection!.Abilities.Acknowledges)
        )
        {
            return CancelStatus.Taken;
        }

        await AbandonAsync(job);
        return CancelStatus.Cancelled;
    }

    public async Task<bool> AbandonAsync(Guid job)
    {
        if (_state.Find(job) is not { } found)
        {
            await UpdateListAsync();
            return await GetJobAsync(job) is { Progress.State: PrintState.Cancelled };
        }

        await StoreAsync(
            _state.End(found with { Progress = found.Progress with { State = PrintState.Cancelled, Reason = null } })
        );
        await GrainFactory.ReleaseSheetsAsync(found.Item.Files);
        if (IsConnected)
        {
            await _connection!.Observer.OnPushAsync(new CancelledPush(job));
        }

        return true;
    }

    public async Task RemoveAsync()
    {
        foreach (var item in _state.Items)
        {
            await AbandonAsync(item.Item.Id);
        }

        await StoreAsync(_state with { IsRemoved = true });
    }

    public async Task SentAsync(Guid connection, ImmutableArray<Guid> items)
    {
        if (_connection?.Id == connection && _state.Items.Any(item => items.Contains(item.Item.Id)))
        {
            // a terminal that reboots must not be told so again
            await StoreAsync(_state.SendPlain(items));
        }
    }

    public async Task FetchedAsync(string storedName)
    {
        if (
            _state.FindUnfetched(storedName) is not var (item, file)
            || (_connection?.Abilities.Acknowledges == true && !item.IsPlain)
        )
        {
            return;
        }

        await CountAsync(file);
        await StoreAsync(_state.Fetch(item, file));
        await GrainFactory.ReleaseSheetsAsync([file]);
    }

    public async Task<bool> AcknowledgeAsync(Guid connection, Guid item)
    {
        if (_connection?.Id != connection || _state.Find(item) is not { } found)
        {
            return false;
        }

        if (!found.IsTaken)
        {
            await StoreAsync(_state.Take(found, time.GetUtcNow()));
        }

        return true;
    }

    public async Task ReportAsync(Guid connection, Guid item, PrintProgress progress)
    {
        if (_connection?.Id != connection || progress.State < PrintState.Printing)
        {
            return;
        }

        // the job may be one from before its connection broke, or one that was abandoned
        var reported = _state.WithPrinter(progress, time.GetUtcNow());
        var hasPrinterChanged = reported.Printer?.Problem != _state.Printer?.Problem;
        if (_state.Find(item) is not { IsTaken: true } found)
        {
            await (hasPrinterChanged && _state.Knows(item) ? StoreAsync(reported) : Task.CompletedTask);
            return;
        }

        var next = found with { Progress = progress };
        if (progress.State is PrintState.Done)
        {
            foreach (var file in found.Item.Files)
            {
                await CountAsync(file);
            }
        }

        if (progress.State is PrintState.Done or PrintState.Failed)
        {
            await StoreAsync(reported.End(next));
            await GrainFactory.ReleaseSheetsAsync(found.Item.Files);
        }
        else if (progress.State != found.Progress.State || hasPrinterChanged)
        {
            await StoreAsync(reported.Put(next));
        }
        else
        {
            // how far it is need not outlive this activation
            _state = reported.Put(next);
        }
    }

    public Task<TerminalInfo> GetAsync() =>
        Task.FromResult(
            new TerminalInfo(
                Id,
                IsConnected,
                IsConnected ? time.GetUtcNow() : _state.SeenAt,
                _state.Items.Count(item => !item.IsTaken),
                [.. _state.Jobs()],
                _state.Printer,
                _state.Items.Count(item => item.Item.Command is null)
            )
        );

    /// <summary>Queues something to do, for the code that was scanned where it needs one.</summary>
    private async Task<QueueStatus> QueueAsync(TerminalItem item, string? token)
    {
        if (_state.Knows(item.Id))
        {
            return QueueStatus.Queued;
        }

        var now = time.GetUtcNow();
        if (
            _state.IsRemoved
            || (token is not null && !_state.Tokens.Any(shown => shown.Text == token && shown.GoodUntil > now))
        )
        {
            return QueueStatus.UnknownToken;
        }

        if (_state.Items.Length >= _options.MaxWaiting)
        {
            return QueueStatus.Full;
        }

        var next = _state.Add(item, now) with
        {
            Tokens = [.. _state.Tokens.Select(shown => shown.Text == token ? shown.Used() : shown)],
        };
        await StoreStateAsync(IsConnected ? await ShowNextAsync(next) : next);
        if (item.Command is { } command)
        {
            LogCommand(Id, command);
        }
        else
        {
            LogQueued(Id, item.Files.Length);
        }

        await PushItemsAsync(OnScreen());
        await UpdateListAsync();
        return QueueStatus.Queued;
    }

    private async Task CountAsync(QueuedFile file)
    {
        await facts.AddAsync(
            new PrintFact(file.Print, file.File, file.Owner, Id, time.GetUtcNow(), file.Sheets),
            CancellationToken.None
        );
        instruments.Sheets.Add(file.Sheets);
    }

    private async Task StoreAsync(TerminalState next)
    {
        await StoreStateAsync(next);
        await UpdateListAsync();
    }

    private async Task StoreStateAsync(TerminalState next)
    {
        await this.StoreAsync(state, next);
        if (instruments.Jobs.Enabled)
        {
            foreach (var (_, reached) in StatesOf(next).Except(StatesOf(_state)))
            {
                instruments.Jobs.Count(reached.ToString());
            }
        }

        _state = next;

        static IEnumerable<(Guid, PrintState)> StatesOf(TerminalState terminal) =>
            terminal.Jobs().Select(job => (job.Id, job.Progress.State));
    }

    private async Task UpdateListAsync()
    {
        try
        {
            await list.SetProgressAsync(PrintsOf(_state).Except(PrintsOf(_listed)), CancellationToken.None);
            _listed = _state;
        }
        catch (IOException failure)
        {
            // printing goes on; the next change, such as a new code, tries again
            LogNotListed(failure, Id);
        }

        IEnumerable<FileProgress> PrintsOf(TerminalState terminal) =>
            terminal.Jobs().SelectMany(job => (job.FileIds ?? []).Select(file => FileProgress.Of(file, Id, job)));
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The jobs of terminal {Terminal} could not be written to the list of files."
    )]
    private partial void LogNotListed(Exception failure, string terminal);

    [LoggerMessage(Level = LogLevel.Information, Message = "Terminal {Terminal} has a job of {Files} files.")]
    private partial void LogQueued(string terminal, int files);

    [LoggerMessage(Level = LogLevel.Information, Message = "Terminal {Terminal} is to {Command}.")]
    private partial void LogCommand(string terminal, TerminalCommand command);
}
