using System.Formats.Tar;
using System.IO.Compression;

namespace Actors.Platform.Tests.Stores;

/// <summary>What a release stored, with the answers that it gave. tests/Fixtures/README.md describes the files.</summary>
internal sealed class Fixture
{
    public const string Embedded = "embedded";
    public const string Postgres = "postgres";

    private static readonly string s_root = Repository.PathOf("tests/Fixtures");

    private readonly string _folder;

    /// <param name="database"><see cref="Embedded"/> or <see cref="Postgres"/>.</param>
    public Fixture(string format, string database)
    {
        _folder = Path.Combine(s_root, format, database);
        Answers = Read<RecordedAnswers>(Path.Combine(_folder, "answers.json"));
        var differences = Path.Combine(s_root, format, "differences.json");
        Differences = File.Exists(differences) ? Read<Difference[]>(differences) : [];
        Clock = new() { Offset = Answers.StoppedAt - TimeProvider.System.GetUtcNow() };
    }

    public RecordedAnswers Answers { get; }

    public Difference[] Differences { get; }

    /// <summary>Runs on from the moment at which the release stopped.</summary>
    public OffsetClock Clock { get; }

    public SecretsOptions Secrets => new() { Key = Answers.Settings.GetValueOrDefault("Secrets:Key") };

    public string? Passphrase => Answers.Settings.GetValueOrDefault("Backup:Passphrase");

    /// <summary>Lists the formats that have a file, such as <c>embedded/backup</c>.</summary>
    public static TheoryData<string> ListFormats(string file) =>
        [
            .. new DirectoryInfo(s_root)
                .EnumerateDirectories()
                .Where(format => File.Exists(Path.Combine(format.FullName, file)))
                .Select(format => format.Name)
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>Unpacks the data folder, if the fixture has one.</summary>
    public void UnpackFolder(string target)
    {
        var archive = Path.Combine(_folder, "folder.tar.gz");
        if (File.Exists(archive))
        {
            using var tar = new GZipStream(File.OpenRead(archive), CompressionMode.Decompress);
            TarFile.ExtractToDirectory(tar, OwnerOnlyFile.CreateFolder(target), overwriteFiles: false);
        }
    }

    public byte[] ReadBackup() => File.ReadAllBytes(Path.Combine(_folder, "backup"));

    /// <summary>Returns the statements of the dump, without the lines that only psql understands.</summary>
    public string ReadDump()
    {
        using var dump = new StreamReader(
            new GZipStream(File.OpenRead(Path.Combine(_folder, "dump.sql.gz")), CompressionMode.Decompress)
        );
        var lines = dump.ReadToEnd().Split('\n');
        return string.Join('\n', lines.Where(line => line.Split(' ')[0] is not (@"\restrict" or @"\unrestrict")));
    }

    /// <summary>Returns an API with the release's settings and clock. It has not started yet.</summary>
    public ApiFactory CreateApi()
    {
        var api = new ApiFactory { ConfigureServices = Clock.AddTo };
        foreach (var (name, value) in Answers.Settings)
        {
            api.Settings[name] = value;
        }

        return api;
    }

    private static T Read<T>(string file) =>
        JsonSerializer.Deserialize<T>(File.ReadAllBytes(file), JsonSerializerOptions.Web)!;
}

internal sealed record RecordedAnswers(
    DateTimeOffset StoppedAt,
    Dictionary<string, string> Settings,
    Exchange[] Exchanges
);

/// <summary>A request that the release answered after a restart.</summary>
internal sealed record Exchange(
    string About,
    string Method,
    string Path,
    Dictionary<string, string>? Headers,
    JsonNode? Body,
    int Status,
    JsonNode? Answer,
    RecordedDocument? Document
);

/// <summary>A response other than JSON.</summary>
internal sealed record RecordedDocument(string? ContentType, string? Location, string? Sha256, string[]? Contains);

/// <summary>Where today's API differs from the release's on purpose.</summary>
/// <param name="About">The exchange, or a prefix followed by <c>*</c>.</param>
/// <param name="Source">Limits it to <c>folder</c>, <c>backup</c> or <c>postgres</c>.</param>
/// <param name="Ignore">
/// JSON pointers into the answer or the document, in which <c>*</c> is any index or name and <c>**</c> any path.
/// </param>
/// <param name="Unordered">Such pointers to arrays whose order does not matter.</param>
/// <param name="Growing">Such pointers to arrays that may also have further items.</param>
/// <param name="Renamed">
/// Today's names of members, by such pointers. Their values are still compared. The empty pointer names the member that
/// holds an array that was the whole answer.
/// </param>
internal sealed record Difference(
    string About,
    string Because,
    string? Source,
    string? Method,
    string? Path,
    JsonNode? Body,
    int? Status,
    string[]? Ignore,
    string[]? Unordered,
    string[]? Growing,
    Dictionary<string, string>? Renamed
)
{
    public bool AppliesTo(Exchange exchange, string source) =>
        (Source ?? source) == source
        && (
            About.EndsWith('*')
                ? exchange.About.StartsWith(About[..^1], StringComparison.Ordinal)
                : About == exchange.About
        );
}
