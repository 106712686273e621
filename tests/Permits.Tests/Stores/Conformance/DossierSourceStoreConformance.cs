namespace Actors.Permits.Tests.Stores;

public abstract class DossierSourceStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private DossierSourceStore Source => Storage.GetService<DossierSourceStore>();

    [Fact]
    public async Task Save_ConnectionAndMapping_SurviveARestartUntilReplaced()
    {
        Assert.Same(DossierMapping.Default, await Source.ReadMappingAsync(Cancellation));
        Assert.False(await Source.HasConnectionAsync(Cancellation));
        var connection = new DemarcheConnection(new Uri("https://demarches.example"), 4321, "token");
        var ends = new FieldReference(FieldSection.Annotations, "Échéance", "Q2hhbXAtNw==");

        await Source.SaveAsync(connection, DossierMapping.Default with { FirstName = null, Ends = ends }, Cancellation);
        Storage.Restart();

        Assert.True(await Source.HasConnectionAsync(Cancellation));
        Assert.Equal(connection, await Source.ReadConnectionAsync(Cancellation));
        var mapping = await Source.ReadMappingAsync(Cancellation);
        Assert.Null(mapping.FirstName);
        Assert.Equal(ends, mapping.Ends);
        Assert.Equal(DossierMapping.Default.PublicFields.ToArray(), mapping.PublicFields.ToArray());

        await Source.SaveAsync(connection: null, mapping, Cancellation);

        Assert.False(await Source.HasConnectionAsync(Cancellation));
        Assert.Null(await Source.ReadConnectionAsync(Cancellation));
    }

    [Fact]
    public async Task FindCursor_SavedWithOtherSettings_ReturnsNull()
    {
        var cursor = new SourceCursor(PermitSample.Noon, PendingDeletions: null, PermitSample.Noon.AddDays(-1));
        await Source.SaveCursorAsync("old", SourceCursor.Start, completeOrigin: null, Cancellation);

        await Source.SaveCursorAsync("new", cursor, completeOrigin: null, Cancellation);

        Assert.Null(await Source.FindCursorAsync("old", Cancellation));
        Assert.Equal(cursor, await Source.FindCursorAsync("new", Cancellation));
    }

    [Fact]
    public async Task Readings_AreKeptForEachOrigin_UntilOneIsNeitherCurrentNorUsed()
    {
        var unread = new Dictionary<long, DateTimeOffset> { [7] = PermitSample.Noon.AddDays(-1) };
        await Source.SaveReadingAsync("earlier", new(PermitSample.Noon, unread), Cancellation);
        await Source.SaveReadingAsync("current", new(PermitSample.Noon, unread), Cancellation);

        await Source.DeleteUnusedReadingsAsync("current", Cancellation);

        var (origin, reading) = Assert.Single(await Source.ListReadingsAsync(Cancellation));
        Assert.Equal(
            ("current", unread[7], PermitSample.Noon),
            (origin, reading.GetCurrentUntil(7), reading.GetCurrentUntil(8))
        );
    }

    [Fact]
    public async Task FindCompleteOrigin_AnotherReadingHasBegun_ReturnsNull()
    {
        await Source.SaveCursorAsync("old", new SourceCursor(PermitSample.Noon), "origin", Cancellation);
        Assert.Equal("origin", await Source.FindCompleteOriginAsync(Cancellation));

        await Source.SaveCursorAsync("new", SourceCursor.Start, completeOrigin: null, Cancellation);

        Assert.Null(await Source.FindCompleteOriginAsync(Cancellation));
    }
}
