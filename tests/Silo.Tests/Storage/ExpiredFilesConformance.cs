namespace Actors.Silo.Tests.Storage;

public abstract class ExpiredFilesConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    [Fact]
    public async Task Migration_CopiesFileExpiryTimesFromGrainState()
    {
        var now = Storage.Clock.GetUtcNow();
        await InsertGrainStateAsync("print-file", "print-file:OLD001", now.AddSeconds(-1));
        await InsertGrainStateAsync("print-file", "print-file:NEW001", now.AddSeconds(1));
        await InsertGrainStateAsync("meeting", "meeting:OLD002", now.AddSeconds(-1));
        await InsertGrainStateAsync("print-file", "print-file:ODD001", "no time");

        await Storage.GetService<FileExpiryMigration>().RunAsync(Cancellation);

        var expiries = Storage.GetService<FileExpiryStore>();
        Assert.Equal("OLD001", Assert.Single(await expiries.ListExpiredPinsAsync(Cancellation)));
        Assert.Equal("NEW001", Assert.Single(await expiries.ListPinsMissingFromFileListAsync(Cancellation)));
        Storage.Clock.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal(["NEW001", "OLD001"], (await expiries.ListExpiredPinsAsync(Cancellation)).Order());
    }

    [Fact]
    public async Task Migration_RunsOnlyTwice_AndTheSecondRunAddsFilesCreatedMeanwhile()
    {
        var migration = Storage.GetService<FileExpiryMigration>();
        await migration.RunAsync(Cancellation);
        await InsertGrainStateAsync("print-file", "print-file:LATE01", Storage.Clock.GetUtcNow());
        Storage.Clock.Advance(TimeSpan.FromHours(1));

        await migration.RunAsync(Cancellation);
        await InsertGrainStateAsync("print-file", "print-file:UNREAD", Storage.Clock.GetUtcNow());
        await migration.RunAsync(Cancellation);

        Assert.Equal(
            "LATE01",
            Assert.Single(await Storage.GetService<FileExpiryStore>().ListExpiredPinsAsync(Cancellation))
        );
    }

    [Fact]
    public async Task RemoveExpired_PinWasReused_KeepsTheRowOfTheNewFile()
    {
        var expiries = Storage.GetService<FileExpiryStore>();
        var now = Storage.Clock.GetUtcNow();
        await expiries.AddAsync([("REUSED", now, null), ("REUSED", now.AddSeconds(1), 7)], Cancellation);

        await expiries.RemoveExpiredAsync("REUSED", now, Cancellation);

        Assert.Empty(await expiries.ListExpiredPinsAsync(Cancellation));
        Storage.Clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal("REUSED", Assert.Single(await expiries.ListExpiredPinsAsync(Cancellation)));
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
        await using var connection = await Storage
            .GetService<OrleansDatabase>()
            .Source.OpenConnectionAsync(Cancellation);
        await using var insert = connection.CreateCommand();
        var json = JsonSerializer.Serialize(state);
        insert.CommandText = $"INSERT INTO grain_state VALUES ('actors', '{type}', 0, 0, '{key}', '{json}', 1)";
        await insert.ExecuteNonQueryAsync(Cancellation);
    }
}
