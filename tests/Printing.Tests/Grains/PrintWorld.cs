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
