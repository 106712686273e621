namespace Actors.Silo.Tests.Storage;

public abstract class ExpiredFilesConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    [Fact]
    public async Task Migration_FilesInGrainState_ListsThemWhenTheyExpire()
    {
        var now = Storage.Clock.GetUtcNow();
        await InsertGrainStateAsync("print-file", "print-file:OLD001", now.AddSeconds(-1));
        await InsertGrainStateAsync("print-file", "print-file:NEW001", now.AddSeconds(1));
        await InsertGrainStateAsync("meeting", "meeting:OLD002", now.AddSeconds(-1));
        await InsertGrainStateAsync("print-file", "print-file:ODD001", "no time");

        await Storage.Service<FileExpiryMigration>().RunAsync(Cancel);

        var expiries = Storage.Service<FileExpiryStore>();
        Assert.Equal("OLD001", Assert.Single(await expiries.ListExpiredAsync(Cancel)));
        Assert.Equal("NEW001", Assert.Single(await expiries.ListMissingFromFileListAsync(Cancel)));
        Storage.Clock.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal(["NEW001", "OLD001"], (await expiries.ListExpiredAsync(Cancel)).Order());
    }

    [Fact]
    public async Task Migration_RunsASecondPassForFilesFromOldSilos_ButNoThird()
    {
        var migration = Storage.Service<FileExpiryMigration>();
        await migration.RunAsync(Cancel);
        await InsertGrainStateAsync("print-file", "print-file:LATE01", Storage.Clock.GetUtcNow());
        Storage.Clock.Advance(TimeSpan.FromHours(1));

        await migration.RunAsync(Cancel);
        await InsertGrainStateAsync("print-file", "print-file:UNREAD", Storage.Clock.GetUtcNow());
        await migration.RunAsync(Cancel);

        Assert.Equal("LATE01", Assert.Single(await Storage.Service<FileExpiryStore>().ListExpiredAsync(Cancel)));
    }

    [Fact]
    public async Task RemoveExpired_PinWasReused_KeepsTheRowOfTheNewFile()
    {
        var expiries = Storage.Service<FileExpiryStore>();
        var now = Storage.Clock.GetUtcNow();
        await expiries.AddAsync([("REUSED", now), ("REUSED", now.AddSeconds(1))], Cancel);

        await expiries.RemoveExpiredAsync("REUSED", now, Cancel);

        Assert.Empty(await expiries.ListExpiredAsync(Cancel));
        Storage.Clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal("REUSED", Assert.Single(await expiries.ListExpiredAsync(Cancel)));
    }

    /// <summary>Inserts grain state in the format that Orleans stores.</summary>
    private async Task InsertGrainStateAsync(string type, string key, object until)
    {
        var state = new
        {
            File = new
            {
                Id = Guid.NewGuid(),
                Name = "a.pdf",
                Source = "",
                Options = new
                {
                    Pages = "",
                    Copies = 1,
                    TwoSided = false,
                },
                ExpiresAt = until,
                Pages = 0,
                Bytes = 0L,
            },
        };
        await using var connection = await Storage.Service<OrleansDatabase>().Source.OpenConnectionAsync(Cancel);
        await using var insert = connection.CreateCommand();
        var json = JsonSerializer.Serialize(state);
        insert.CommandText = $"INSERT INTO grain_state VALUES ('actors', '{type}', 0, 0, '{key}', '{json}', 1)";
        await insert.ExecuteNonQueryAsync(Cancel);
    }
}
