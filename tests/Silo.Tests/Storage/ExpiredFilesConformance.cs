namespace Actors.Silo.Tests.Storage;

public abstract class ExpiredFilesConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    [Fact]
    public async Task List_FilesInGrainState_ReturnsTheExpiredOnes()
    {
        var now = Storage.Clock.GetUtcNow();
        await WriteAsync("print-file", "print-file:OLD001", now.AddSeconds(-1));
        await WriteAsync("print-file", "print-file:NEW001", now.AddSeconds(1));
        await WriteAsync("meeting", "meeting:OLD002", now.AddSeconds(-1));
        await WriteAsync("print-file", "print-file:ODD001", "no time");

        Assert.Equal(["OLD001"], await Storage.Service<PrintFileScanner>().ListExpiredAsync(Cancel));
        Storage.Clock.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal(
            ["NEW001", "OLD001"],
            (await Storage.Service<PrintFileScanner>().ListExpiredAsync(Cancel)).Order()
        );
    }

    /// <summary>Inserts grain state in the format that Orleans stores.</summary>
    private async Task WriteAsync(string type, string key, object until)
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
