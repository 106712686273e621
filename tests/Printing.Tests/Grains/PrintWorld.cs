namespace Actors.Printing.Tests.Grains;

/// <summary>A member with a monthly sheet quota and one uploaded file, and two terminals.</summary>
internal sealed class PrintWorld
{
    public const int SheetsInFile = 3;

    private const int MonthlySheetQuota = 10;

    private static int s_count;

    private readonly int _number = Interlocked.Increment(ref s_count);
    private readonly Guid _fileId = Guid.NewGuid();

    private DateTimeOffset _fileExpiresAt;

    private PrintWorld(GrainCluster cluster, GrainFaults faults)
    {
        Cluster = cluster;
        Faults = faults;
    }

    public GrainCluster Cluster { get; }

    public GrainFaults Faults { get; }

    public long MemberId { get; private set; }

    public string UnionNumber => $"1815{_number:D4}";

    public string TerminalId => $"hall-{_number}";

    public string OtherTerminalId => $"library-{_number}";

    public IPrintFileGrain File => Cluster.Grains.GetPrintFileGrain(Pin);

    public IPrintQuotaGrain Quota => Cluster.Grains.GetPrintQuotaGrain(MemberId);

    public ITerminalGrain Terminal => Cluster.Grains.GetTerminalGrain(TerminalId);

    private string Pin => $"AB{_number:D4}";

    private string StoredFileName => $"stored-{_number}.pdf";

    public static async Task<PrintWorld> CreateAsync(GrainCluster cluster, GrainFaults faults)
    {
        var world = new PrintWorld(cluster, faults);
        await world.AddMemberAndFileAsync();
        return world;
    }

    /// <summary>Creates a request to print the file, with new IDs.</summary>
    public QueuePrintJob CreatePrintRequest() =>
        new(
            Guid.NewGuid(),
            Token: null,
            [
                new QueuedFile(
                    _fileId,
                    Pin,
                    StoredFileName,
                    PrintOptions.Default,
                    SheetsInFile,
                    MemberId,
                    Guid.NewGuid(),
                    "a.pdf",
                    _fileExpiresAt
                ),
            ]
        );

    /// <summary>Orders a job as the API does, by default at <see cref="Terminal"/>.</summary>
    public Task<PrintSubmissionOutcome> SubmitAsync(QueuePrintJob job, string? terminal = null) =>
        Cluster
            .Services.GetRequiredService<PrintOrders>()
            .SubmitAsync(terminal ?? TerminalId, job, CancellationToken.None);

    public Task<PrintSubmissionOutcome> LookUpAsync(string terminal) =>
        SubmitAsync(CreatePrintRequest() with { IsLookup = true }, terminal);

    /// <summary>Looks up the PIN at a print-api terminal, and downloads the file.</summary>
    public async Task PrintByPinAsync(string terminal)
    {
        var name = (await LookUpAsync(terminal)).DownloadName!;
        Assert.True(await Cluster.Grains.GetTerminalGrain(terminal).TryMarkFileDownloadedAsync(name));
    }

    /// <summary>Returns the prints of a job's files, in the job's order.</summary>
    public async Task<PrintRecord[]> ListPrintsAsync(QueuePrintJob job)
    {
        var records = Cluster.Services.GetRequiredService<PrintRecords>();
        return await Task.WhenAll(
            job.Files.Select(async file => (await records.FindAsync(file.Print, CancellationToken.None))!)
        );
    }

    /// <summary>Returns what the member's quota counts.</summary>
    public async Task<(long Charged, long Held)> ReadAccountAsync()
    {
        var prints = await Cluster
            .Services.GetRequiredService<PrintRecords>()
            .ListOfMemberAsync(MemberId, new(), CancellationToken.None);
        return (
            prints.Items.Where(print => !print.IsRefunded).Sum(print => print.Sheets),
            await Quota.GetReservedSheetsAsync()
        );
    }

    /// <summary>Creates a job of several files of the member. The uploaded one is the second.</summary>
    public QueuePrintJob CreateJobOfFiles(int count)
    {
        var job = CreatePrintRequest();
        var others = Enumerable
            .Range(1, count - 1)
            .Select(number =>
                job.Files[0] with
                {
                    File = Guid.NewGuid(),
                    StoredName = $"other-{number}.pdf",
                    Print = Guid.NewGuid(),
                }
            );
        return job with { Files = [.. others.Take(1), job.Files[0], .. others.Skip(1)] };
    }

    private async Task AddMemberAndFileAsync()
    {
        var member = new NewMember("ADA", UnionNumber, StudentNumber: null);
        var id = await Cluster.Services.GetRequiredService<MemberDirectory>().AddAsync(member, CancellationToken.None);
        MemberId = id!.Value;
        await Quota.SetLimitAsync(MonthlySheetQuota);

        var owner = new PrintOwner(MemberId, member.Surname, UnionNumber, StudentNumber: null);
        var file = await File.ReserveAsync(new(_fileId, "a.pdf", Source: "", owner, PrintOptions.Default));
        _fileExpiresAt = file!.ExpiresAt;
        await File.AttachContentAsync(new(StoredFileName, Pages: SheetsInFile, Bytes: 3));
    }
}
