using Actors.Platform.Tests.Stores;
using Actors.Silo.Hosting;
using Dapper;

namespace Actors.SystemTests.Upgrades;

/// <summary>Tests the conversion from version 1.0.0, and its refusals, on both databases.</summary>
public abstract class ConversionTests : IDisposable
{
    /// <summary>The rows of an installation that began with 0.1.0, once version 1.0.0 has finished with it.</summary>
    private const string UpgradedSql = """
        INSERT INTO retention_confirmation (id, confirmed_at) VALUES (1, 1);
        INSERT INTO setting (name, value) VALUES
          ('tally-lists-migrated', @bytes), ('meetings-listed', @bytes), ('meeting-records-indexed', @bytes),
          ('push-users-migrated', @bytes), ('print-expiry-migrated', @bytes)
        """;

    private const string InsertScanSql = """
        INSERT INTO tally_event (
          campaign, id, certificate, number, event_id, type, reader, reader_name, offline, reader_time, clock_offset,
          received_at, time, outcome, visit, zone)
        VALUES ('fair', 1, @id, 1, @id, 1, @id, 'Door', FALSE, 0, 0, 0, 0, 1, '{}',
        """;

    private const string InsertStateSql =
        "INSERT INTO grain_state (service, key_0, key_1, version, grain_type, key, payload) VALUES ('actors', 0, 0, 1,";

    private readonly TemporaryFolder _folder = new();

    protected static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _folder.Dispose();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task Start_OnVersion1_LeavesTheSchemaOfANewDatabase()
    {
        var converted = await CreateVersion1Async();
        var created = await CreateInstallationAsync();

        Start(converted);
        Start(created);

        var expected = DescribeSchema(created);
        var actual = DescribeSchema(converted);
        Assert.Contains(expected, line => line.Contains("tally_event_passage", StringComparison.Ordinal));
        Assert.Empty(actual.Except(expected, StringComparer.Ordinal));
        Assert.Empty(expected.Except(actual, StringComparer.Ordinal));
    }

    [Fact]
    public async Task Start_OnVersion1_DeletesTheMailRowsThatErasuresLeft()
    {
        var installation = await CreateVersion1Async(
            """
            INSERT INTO mail (id, state, tries, next_attempt_at, payload) VALUES
              ('erased-1', 4, 0, 0, @bytes), ('ticket-test-1>ada@x.org', 2, 1, 0, @bytes),
              ('print-unknown-1>ada@x.org', 3, 1, 0, @bytes), ('code-1>lin@x.org', 2, 1, 0, @bytes),
              ('ticket-test-2>lin@x.org', 1, 0, 0, @bytes)
            """
        );

        Start(installation);

        Assert.Equal(["code-1>lin@x.org", "ticket-test-2>lin@x.org"], installation.Query("SELECT id FROM mail"));
    }

    [Fact]
    public async Task Start_OnVersion1_KeepsPersonalPrinters()
    {
        var installation = await CreateVersion1Async(
            """
            INSERT INTO print_printer (id, member, surname, language, mail_code, mail, created_at, used_at)
            VALUES ('p', 7, 'MARTIN', 'fr', 'unused p', 'ada@x.org', 8, 9)
            """
        );

        Start(installation);

        const string Printers =
            "SELECT concat_ws(' ', id, member, surname, language, mail, created_at, used_at) FROM print_printer";
        Assert.Equal(["p 7 MARTIN fr ada@x.org 8 9"], installation.Query(Printers));
    }

    [Theory]
    [InlineData("INSERT INTO print_file_expiry (pin, expires_at) VALUES ('ABC', 1)")]
    [InlineData($"{InsertStateSql} 'meeting', 'meeting:1', 'encrypted')")]
    [InlineData(UpgradedSql)]
    public async Task Start_OnVersion1WithoutOlderData_Converts(string sql)
    {
        var installation = await CreateVersion1Async(sql);

        Start(installation);

        AssertIsConverted(installation);
    }

    [Theory]
    [InlineData($"{InsertScanSql} NULL)", "delete the events")]
    [InlineData($"{InsertScanSql} 'main')", "delete the events")]
    [InlineData($"{InsertStateSql} 'campaign-counts', 'campaign:fair', '{{}}')", "delete the events")]
    [InlineData("UPDATE retention_confirmation SET confirmed_at = NULL", "Confirm the retention periods")]
    [InlineData("DELETE FROM setting WHERE name = 'push-users-migrated'", "background migrations")]
    [InlineData("INSERT INTO print_file_expiry (pin, expires_at) VALUES ('ABC', 1)", "print files")]
    [InlineData($"{InsertStateSql} 'meeting', 'meeting:1', '{{\"Meeting\":{{}}}}')", "Erase the meetings")]
    [InlineData("INSERT INTO tally_exit_reader (campaign, reader) VALUES ('fair', @id)", "delete the events")]
    [InlineData(
        """INSERT INTO tally_reader_list (reader, campaign, version, settings) VALUES (@id, 'fair', 1, '{"CreatedAt":null}')""",
        "delete the events"
    )]
    [InlineData("INSERT INTO print_member (surname) VALUES ('MARTIN')", "background migrations")]
    [InlineData(
        """
            INSERT INTO push_message (id, fingerprint, content, created, due, total, told, done)
            VALUES ('m', @bytes, @bytes, 0, 0, 0, 0, TRUE)
            """,
        "list of sent notifications"
    )]
    [InlineData(
        "INSERT INTO notification (user_id, id, message, created) VALUES ('ada', 'n', 'm', 0)",
        "delete the notifications"
    )]
    [InlineData(
        """
            INSERT INTO permit_case (key, version, saved_at, group_id, group_label, state, faults, record)
            VALUES ('1', 1, 0, '75', 'Paris', 1, '["Date manquante"]', '{}')
            """,
        "Erase the dossiers"
    )]
    public async Task Start_OnVersion1WithUnconvertedData_IsRefused(string sql, string advice)
    {
        var installation = await CreateVersion1Async($"{UpgradedSql}; {sql}");

        AssertIsRefused(installation, $"unconverted data from version 0.1.0.*{advice}", () => Start(installation));
    }

    [Theory]
    [InlineData("tables/015")]
    [InlineData("tables/051")]
    public async Task Start_OnAnOlderVersion_IsRefused(string lastScript)
    {
        var installation = await CreateInstallationAsync();
        await Version1.CreateDatabaseAsync(installation, lastScript);

        AssertIsRefused(installation, "old version.*Run version 1.0.0", () => Start(installation));
    }

    [Fact]
    public async Task Start_OnAnUnreleasedVersion_IsRefused()
    {
        var installation = await CreateVersion1Async(
            "UPDATE schemaversions SET scriptname = 'tables/054-later.sql' WHERE scriptname LIKE 'tables/053%'"
        );

        AssertIsRefused(installation, "unreleased version", () => Start(installation));
    }

    [Fact]
    public async Task Start_WhenALateStatementFails_LeavesVersion1()
    {
        var installation = await CreateVersion1Async("ALTER TABLE tally_replacement ADD COLUMN last_held text");
        var before = DescribeContents(installation);

        var exception = Assert.ThrowsAny<IOException>(() => Start(installation));

        Assert.Contains("last_held", exception.Message, StringComparison.Ordinal);
        Assert.Equal(before, DescribeContents(installation));
    }

    [Fact]
    public async Task Command_OnVersion1_IsRefused()
    {
        var installation = await CreateVersion1Async();

        AssertIsRefused(installation, "start this version once", () => Start(installation, isServer: false));
    }

    [Fact]
    public async Task Backup_OfVersion1_IsRefused()
    {
        var installation = await CreateVersion1Async();
        var before = DescribeContents(installation);

        var exception = await Assert.ThrowsAsync<InvalidDataException>(() => installation.BackUpAsync());

        Assert.Contains("Make the backup with that version", exception.Message, StringComparison.Ordinal);
        Assert.Equal(before, DescribeContents(installation));
    }

    [Fact]
    public async Task Restore_OfAnOlderBackup_IsRefusedBeforeAnythingIsReplaced()
    {
        var older = new Installation(CreateFolderPath(), Database: null);
        await Version1.CreateDatabaseAsync(older, "tables/016");
        using var backup = new MemoryStream();
        BackupArchive.Write(
            older.Folder,
            DateTimeOffset.UnixEpoch,
            backup,
            passphrase: null,
            Installation.KeyDerivationCost,
            Cancellation
        );
        backup.Position = 0;
        var target = await CreateVersion1Async();
        var before = DescribeContents(target);
        var backups = new BackupService(
            SiloModules.All.GetSchemas(),
            target.Folder,
            target.Database,
            uploadFolder: null,
            passphrase: null,
            TimeProvider.System
        );

        var exception = await Assert.ThrowsAsync<InvalidDataException>(() =>
            backups.RestoreAsync(backup, replace: true, Cancellation)
        );

        Assert.Matches("Nothing was restored.*old version", exception.Message);
        Assert.Equal(before, DescribeContents(target));
    }

    /// <summary>Opens the database as a starting process does.</summary>
    protected static void Start(Installation installation, bool isServer = true)
    {
        using var services = new ServiceCollection()
            .AddActorsStorage(SiloModules.All, installation.Folder, installation.Database, exclusive: isServer)
            .BuildServiceProvider();
        services.GetRequiredService<Tables>();
    }

    protected static void AssertIsConverted(Installation installation)
    {
        using var connection = installation.Connect();
        Assert.True(Schema.IsCurrent(connection, SiloModules.All.GetSchemas()));
    }

    protected void AssertIsRefused(Installation installation, string messagePattern, Action open)
    {
        var before = DescribeContents(installation);

        var exception = Assert.Throws<InvalidDataException>(open);

        Assert.Matches(messagePattern, exception.Message);
        Assert.Equal(before, DescribeContents(installation));
    }

    /// <summary>Creates a database of version 1.0.0, and runs SQL that may use the parameters @id and @bytes.</summary>
    protected async Task<Installation> CreateVersion1Async(string sql = "SELECT 1")
    {
        var installation = await CreateInstallationAsync();
        await Version1.CreateDatabaseAsync(installation);
        var parameters = new DynamicParameters();
        parameters.Add("id", installation.Database is null ? new byte[16] : Guid.Empty);
        parameters.Add("bytes", new byte[1]);
        installation.Execute(sql, parameters);
        return installation;
    }

    protected string CreateFolderPath() => Path.Combine(_folder.Path, Guid.NewGuid().ToString("N"));

    protected abstract Task<Installation> CreateInstallationAsync();

    /// <summary>Returns a line for each column, index, constraint, Orleans query and applied script.</summary>
    protected abstract List<string> DescribeSchema(Installation installation);

    /// <summary>Returns lines that change with any write to the database.</summary>
    protected abstract List<string> DescribeContents(Installation installation);
}
