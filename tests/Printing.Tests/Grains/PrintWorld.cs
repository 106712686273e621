namespace Actors.Printing.Tests.Grains;

/// <summary>A test cluster with one member, who has a monthly sheet quota and one uploaded file.</summary>
internal sealed class PrintWorld(GrainCluster cluster, GrainFaults faults) : IAsyncDisposable
{
    public const string TerminalId = "hall";
    public const int SheetsInFile = 3;

    /// <summary>The ID of the first member in a new database.</summary>
    public const long MemberId = 1;

    private const string Pin = "AB12CD";
    private const string StoredFileName = "stored.pdf";
    private const int MonthlySheetQuota = 10;

    private readonly Guid _fileId = Guid.NewGuid();

    private DateTimeOffset _fileExpiresAt;

    public GrainCluster Cluster => cluster;

    public GrainFaults Faults => faults;

    public IPrintFileGrain File => cluster.Grains.GetPrintFileGrain(Pin);

    public IPrintQuotaGrain Quota => cluster.Grains.GetPrintQuotaGrain(MemberId);

    public ITerminalGrain Terminal => cluster.Grains.GetTerminalGrain(TerminalId);

    public static async Task<PrintWorld> StartAsync()
    {
        var filter = new GrainFaults();
        var started = await GrainCluster.StartAsync(options =>
            options.ConfigureServices = services => services.AddSingleton<IIncomingGrainCallFilter>(filter)
        );
        var world = new PrintWorld(started, filter);
        var owner = new PrintOwner(MemberId, "ADA", UnionNumber: "1815", StudentNumber: null);
        await started
            .Services.GetRequiredService<MemberDirectory>()
            .AddAsync(new(owner.Surname, owner.UnionNumber, StudentNumber: null), CancellationToken.None);
        await world.Quota.SetLimitAsync(MonthlySheetQuota);
        var file = await world.File.ReserveAsync(new(world._fileId, "a.pdf", Source: "", owner, PrintOptions.Default));
        world._fileExpiresAt = file!.ExpiresAt;
        await world.File.AttachContentAsync(new(StoredFileName, Pages: SheetsInFile, Bytes: 3));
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

    public ValueTask DisposeAsync() => cluster.DisposeAsync();
}
