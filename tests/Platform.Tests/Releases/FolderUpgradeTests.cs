using System.Security.Cryptography;
using Actors.Migrations;
using Actors.Platform.Tests.Stores;

namespace Actors.Platform.Tests.Releases;

/// <summary>Tests that the upgrade of a data folder happens completely or not at all.</summary>
public sealed class FolderUpgradeTests : IDisposable
{
    private const string StatesSql = "SELECT concat(grain_type, key, payload) FROM grain_state";

    private readonly TemporaryFolder _folder = new();

    private Installation Installation => new(_folder.Path, Database: null);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("0.0", "UPDATE grain_state SET payload = x'02ff' WHERE name = 'campaign'")]
    [InlineData("1.0", "UPDATE grain_state SET payload = '{' WHERE grain_type = 'meeting'")]
    [InlineData("2.2", "DROP TABLE tally_contact")]
    public void Start_WhenAStepMeetsDamage_NamesTheStepAndChangesNoByte(string format, string damage)
    {
        var upgrader = Unpack(format);
        using (var connection = SqliteDatabase.Connect(Path.Combine(_folder.Path, SqliteDatabase.TablesFileName)))
        using (var both = format == "0.0" ? null : Installation.ConnectToSqlite())
        {
            Dapper.SqlMapper.Execute(both ?? connection, damage);
        }

        var before = HashDatabaseFiles();

        var exception = Assert.Throws<InvalidDataException>(() => Open(upgrader));

        Assert.Matches(@"not modified.*step \d+ of \d+", exception.Message);
        Assert.Equal(before, HashDatabaseFiles());
    }

    [Fact]
    public void Start_WithADamagedPageThatNoStepReads_ChangesNoByte()
    {
        var upgrader = Unpack("2.2");
        Installation.ZeroFirstPageOf("staff_account");
        var before = HashDatabaseFiles();

        var exception = Assert.Throws<IOException>(() => Open(upgrader));

        Assert.True(DatabaseDamagedException.IsDamage(exception.InnerException!));
        Assert.Equal(before, HashDatabaseFiles());
    }

    [Fact]
    public void Start_WithoutThePassphraseOfTheSecrets_ChangesNoByte()
    {
        Unpack("2.2");
        var before = HashDatabaseFiles();

        var exception = Assert.Throws<InvalidDataException>(() => Open(new([], TimeProvider.System)));

        Assert.Contains("Set Secrets:Key", exception.Message, StringComparison.Ordinal);
        Assert.Equal(before, HashDatabaseFiles());
    }

    [Fact]
    public void Start_AfterAKillBetweenTheCommitsOfTheTwoFiles_FinishesTheUpgrade()
    {
        var upgrader = Unpack("1.0");
        var stateFile = Path.Combine(_folder.Path, SqliteDatabase.StateFileName);
        Installation.Execute("PRAGMA wal_checkpoint(TRUNCATE)");
        var oldState = File.ReadAllBytes(stateFile);
        Open(upgrader);
        var upgraded = Installation.Query(StatesSql);
        using (var connection = Installation.ConnectToSqlite())
        {
            SqliteUpgrade.CopyState(connection);
        }

        File.WriteAllBytes(stateFile, oldState);
        Assert.NotEqual(upgraded, Installation.Query(StatesSql));

        Open(upgrader: null);

        Assert.Equal(upgraded, Installation.Query(StatesSql));
        Assert.Empty(Installation.Query("SELECT name FROM sqlite_schema WHERE name LIKE 'upgraded%'"));
    }

    [Fact]
    public async Task Restore_OverAFolderThatWasNeverUpgraded_KeepsALaterRevocation()
    {
        var fixture = new Fixture("0.1", Fixture.Embedded);
        fixture.UnpackFolder(_folder.Path);
        const string ValidSql = "SELECT hex(certificate) FROM tally_certificate WHERE NOT revoked";
        var ticket = Installation.Query(ValidSql)[0];
        Installation.Execute(
            "UPDATE tally_certificate SET revoked = TRUE WHERE hex(certificate) = @ticket",
            new { ticket }
        );

        var target = Installation with { Time = fixture.Clock };
        var restored = await target.RestoreAsync(fixture.ReadBackup(), replace: true, fixture.Passphrase);

        Assert.Equal(ReplacedData.Continued, restored.Loss!.Report!.Replaced);
        Assert.DoesNotContain(ticket, Installation.Query(ValidSql));
        using var connection = Installation.ConnectToSqlite();
        Assert.True(StoredFormat.Read(connection)!.IsCurrent);
    }

    private Upgrader Unpack(string format)
    {
        var fixture = new Fixture(format, Fixture.Embedded);
        fixture.UnpackFolder(_folder.Path);
        return new(SiloModules.All.GetSchemas(), fixture.Clock) { Secrets = fixture.Secrets };
    }

    private void Open(Upgrader? upgrader) =>
        SqliteDatabase.Open(_folder.Path, SiloModules.All.GetSchemas(), exclusive: false, upgrader).Dispose();

    private List<string> HashDatabaseFiles() =>
        [
            .. Directory
                .GetFiles(_folder.Path, "*.db*")
                .Order(StringComparer.Ordinal)
                .Select(file => $"{file} {Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(file)))}"),
        ];
}
