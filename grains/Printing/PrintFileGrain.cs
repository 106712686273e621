namespace Actors.Printing;

/// <inheritdoc cref="IPrintFileGrain"/>
internal sealed class PrintFileGrain(
    [PersistentState(PrintFileState.Name)] IPersistentState<PrintFileState> state,
    IFileStore files,
    PrintFacts facts,
    PrintFileList list,
    PrintingInstruments instruments,
    IOptions<PrintingOptions> options,
    TimeProvider time
) : Grain, IPrintFileGrain, IMayBeEmpty
{
    /// <summary>How long a terminal that asks again is taken to ask for the same print.</summary>
    private static readonly TimeSpan SamePrint = TimeSpan.FromMinutes(1);

    private readonly PrintingOptions _options = options.Value;

    /// <summary>What is known to be stored: interleaved readers never see a write that is under way.</summary>
    private StoredPrintFile? _file;

    private string Pin => this.GetId();

    private StoredPrintFile? Live => _file is { } file && file.ExpiresAt > time.GetUtcNow() ? file : null;

    bool IMayBeEmpty.IsEmpty => _file is null;

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _file = state.State.File;
        return Task.CompletedTask;
    }

    public async Task<PrintFileInfo?> ReserveAsync(ReservePrintFile command)
    {
        if (Live is { } present)
        {
            return present.Id == command.Id ? present.Describe(Pin) : null;
        }

        await ClearAsync();
        await StoreAsync(
            new StoredPrintFile(
                command.Id,
                command.Name,
                command.Source,
                command.Member,
                command.Options,
                time.GetUtcNow() + TimeSpan.FromHours(_options.StorageTime),
                StoredName: null,
                Pages: 0,
                Bytes: 0,
                Terminal: null,
                TakenAt: null,
                Job: null
            )
        );
        return _file!.Describe(Pin);
    }

    public Task<PrintFileInfo?> GetAsync() => Task.FromResult(Live?.Describe(Pin));

    public async Task<PrintFileOutcome> AcceptAsync(AcceptPrintContent command)
    {
        var wasEmpty = _file?.StoredName is null;
        var outcome = await ChangeAsync(file =>
            file.StoredName is null
                ? file with
                {
                    StoredName = command.StoredName,
                    Pages = command.Pages,
                    Bytes = command.Bytes,
                }
            // its own answer may have been lost
            : file.StoredName == command.StoredName ? file
            : null
        );
        instruments.Uploads.Add(wasEmpty && outcome.Status is PrintFileStatus.Done ? 1 : 0);
        return outcome;
    }

    public Task<PrintFileOutcome> ChangeAsync(PrintOptionsChange change) =>
        ChangeAsync(file => file with { Options = file.Options.With(change) });

    public async Task<TakeOutcome> TakeAsync(string terminal)
    {
        if (Live is not { StoredName: not null } file)
        {
            return new(IsInQuota: true, Live?.Describe(Pin));
        }

        var now = time.GetUtcNow();
        if (file.Terminal != terminal || now - file.TakenAt >= SamePrint)
        {
            var print = new PrintFact(
                Guid.NewGuid(),
                file.Id,
                file.Owner?.Id,
                terminal,
                now,
                file.Describe(Pin).Sheets
            );
            var quota = print.Member is { } member ? GrainFactory.GetPrintQuotaGrain(member) : null;
            if (
                quota is not null
                && await quota.ReserveAsync([new SheetReservation(print.Id, print.Sheets)])
                    is { IsReserved: false } refused
            )
            {
                return new(IsInQuota: false, file.Describe(Pin), refused.Limit);
            }

            // counted before it is handed out; when the second write fails the terminal asks again, and that is one too many, not one too few
            await facts.AddAsync(print, CancellationToken.None);
            instruments.Sheets.Add(print.Sheets);
            await (quota?.ReleaseAsync([print.Id]) ?? Task.CompletedTask);
            await StoreAsync(file with { Terminal = terminal, TakenAt = now });
            await list.SetProgressAsync([FileProgress.Of(print)], CancellationToken.None);
        }

        return new(IsInQuota: true, _file!.Describe(Pin));
    }

    public async Task<bool> BindJobAsync(Guid file, PrintJobPlace job)
    {
        if (Live is not { StoredName: not null } present || present.Id != file)
        {
            return false;
        }

        await StoreAsync(present with { Job = job });
        return true;
    }

    public async Task<bool> AddToListAsync()
    {
        if (Live is not { StoredName: not null } file)
        {
            return false;
        }

        var job = file.Job is { } place
            ? await GrainFactory.GetTerminalGrain(place.Terminal).GetJobAsync(place.Job)
            : null;
        // a terminal remembers only its last jobs
        var prints =
            job is null || job.QueuedAt < file.TakenAt
                ? (await list.ListPrintsAsync([file.Id], CancellationToken.None)).Select(counted =>
                    FileProgress.Of(counted.Print)
                )
                : [FileProgress.Of(file.Id, file.Job!.Terminal, job)];
        await list.PutAsync(file.Describe(Pin), file.ExpiresAt.AddHours(-_options.StorageTime), CancellationToken.None);
        await list.SetProgressAsync(prints, CancellationToken.None);
        return true;
    }

    public async Task<bool> DeleteAsync()
    {
        var wasThere = Live is not null;
        await ClearAsync();
        return wasThere;
    }

    public async Task<bool> ExpireAsync()
    {
        // the pin may have been freed and taken again
        var isOver = _file is not null && Live is null;
        if (isOver)
        {
            await ClearAsync();
        }

        return isOver;
    }

    /// <summary>Stores a change that is allowed.</summary>
    /// <param name="change">The file as it is to be; null when it has another content already.</param>
    private async Task<PrintFileOutcome> ChangeAsync(Func<StoredPrintFile, StoredPrintFile?> change)
    {
        if (Live is not { } file)
        {
            return new(PrintFileStatus.Unknown, File: null);
        }

        if (change(file) is not { } next)
        {
            return new(PrintFileStatus.AlreadyUploaded, file.Describe(Pin));
        }

        var status = PageRanges.Judge(next.Pages, next.Options, _options.MaxPageCount);
        if (status is PrintFileStatus.Done && next != file)
        {
            await StoreAsync(next);
        }

        // also when nothing changed: this write may be the one that failed before
        if (status is PrintFileStatus.Done && next.StoredName is not null)
        {
            await list.PutAsync(next.Describe(Pin), time.GetUtcNow(), CancellationToken.None);
        }

        return new(status, _file!.Describe(Pin));
    }

    private async Task StoreAsync(StoredPrintFile next)
    {
        await this.StoreAsync(state, new PrintFileState { File = next });
        _file = next;
    }

    private async Task ClearAsync()
    {
        if (_file is not { } file)
        {
            return;
        }

        if (file.Job is { } job)
        {
            await GrainFactory.GetTerminalGrain(job.Terminal).CancelAsync(job.Job);
        }

        if (file.StoredName is { } name)
        {
            await list.DeleteAsync(file.Id, CancellationToken.None);
            await files.DeleteAsync(name, CancellationToken.None);
        }

        await this.OrDeactivateAsync(state.ClearStateAsync);
        _file = null;
    }
}

/// <summary>A pin, as stored.</summary>
[GenerateSerializer, Alias("actors.printing.file-state")]
internal sealed class PrintFileState
{
    public const string Name = "print-file";

    [Id(0)]
    public StoredPrintFile? File { get; set; }
}

/// <summary>A file, as stored.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.stored-file")]
internal sealed record StoredPrintFile(
    Guid Id,
    string Name,
    string Source,
    PrintOwner? Owner,
    PrintOptions Options,
    DateTimeOffset ExpiresAt,
    string? StoredName,
    int Pages,
    long Bytes,
    string? Terminal,
    DateTimeOffset? TakenAt,
    PrintJobPlace? Job
)
{
    public PrintFileInfo Describe(string pin) =>
        new(
            Id,
            pin,
            Name,
            Owner,
            Options,
            StoredName,
            Pages,
            StoredName is null ? 0 : (int)PageRanges.Sheets(Pages, Options),
            ExpiresAt,
            Job,
            Terminal,
            TakenAt
        );
}
