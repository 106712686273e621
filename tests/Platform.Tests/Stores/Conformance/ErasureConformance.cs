using Actors.Jobs;
using Actors.Privacy;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Platform.Tests.Stores;

public abstract class ErasureConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Kind = "person";

    private readonly FakePersonalDataHandler _people = new(Kind, "ada", "bob") { HasPersonalIds = true };
    private readonly FakeCopyEraser _copies = new();

    private ErasureStore Store => Storage.GetService<ErasureStore>();

    [Fact]
    public async Task Run_AfterARequest_ErasesTheRecordAndItsCopiesAndKeepsOnlyAFingerprint()
    {
        await Store.RequestAsync(Kind, "ada", Cancellation);
        var requested = await Store.FindAsync(Kind, "ada", Cancellation);
        Storage.Clock.Advance(TimeSpan.FromSeconds(1));
        await Store.RequestAsync(Kind, "ada", Cancellation);
        Assert.Equal(requested, await Store.FindAsync(Kind, "ada", Cancellation));

        await RunAsync();

        Assert.Equal("bob", Assert.Single(_people.Ids));
        Assert.Equal(["ada"], _copies.ErasedMailIds);
        Assert.NotNull(Assert.Single((await Store.ListAsync(new ListQuery(), Cancellation)).Items).CompletedAt);
        const string CountSql = "SELECT count(*) FROM erasure WHERE record_id IS NOT NULL OR traces IS NOT NULL";
        Assert.Equal(0, await Storage.GetService<Tables>().FindAsync<int>(CountSql, parameters: null, Cancellation));

        await Store.RequestAsync(Kind, "ada", Cancellation);
        Assert.False(await IsCompletedAsync("ada"));
    }

    [Fact]
    public async Task Run_WithAPart_ListsOneErasureThatWaitsForThePart()
    {
        await Store.RequestAsync(Kind, "ada", Cancellation);
        await Store.RequestAsync(Kind, "bob", Cancellation, ErasureFingerprint.Compute(Kind, "ada"));
        _people.Unfinished.Add("bob");
        await RunAsync();
        Assert.Null(Assert.Single((await Store.ListAsync(new ListQuery(), Cancellation)).Items).CompletedAt);

        _people.Unfinished.Clear();
        await RunAsync();
        Assert.True(await IsCompletedAsync("ada"));
        Assert.True(await IsCompletedAsync("bob"));

        // An erasure that staff have requested stays in the list.
        await Store.RequestAsync(Kind, "bob", Cancellation);
        await Store.RequestAsync(Kind, "bob", Cancellation, ErasureFingerprint.Compute(Kind, "ada"));
        Assert.Equal(2, (await Store.ListAsync(new ListQuery(), Cancellation)).Total);
    }

    [Fact]
    public async Task Run_AfterAnInterruptionAndARepeatedRequest_StillKnowsTheTraces()
    {
        await Store.RequestAsync(Kind, "ada", Cancellation);
        await Store.RequestAsync(Kind, "bob", Cancellation);
        _copies.Failing.Add("ada");
        await RunAsync();
        Assert.Empty(_people.Ids);
        Assert.Equal(["bob"], _copies.ErasedMailIds);
        Assert.False(await IsCompletedAsync("ada"));

        Storage.Restart();
        _copies.Failing.Clear();
        await Store.RequestAsync(Kind, "ada", Cancellation);
        await RunAsync();

        Assert.Equal(["bob", "ada"], _copies.ErasedMailIds);
        Assert.True(await IsCompletedAsync("ada"));
    }

    [Fact]
    public async Task Run_WithAFailingAndAnEndlessErasure_CompletesTheOthersAndBacksOff()
    {
        _people.Failing.Add("bob");
        _people.Unfinished.Add("large");
        await Store.RequestAsync(Kind, "ada", Cancellation);
        await Store.RequestAsync(Kind, "bob", Cancellation);
        await Store.RequestAsync(Kind, "large", Cancellation);

        await RunAsync();
        Assert.True(await IsCompletedAsync("ada"));
        Assert.Equal("large", Assert.Single(await Store.ListDueAsync(10, Cancellation)).RecordId);
        Assert.Equal(0, await Store.CountFailingAsync(Cancellation));

        await RunAsync();
        await RunAsync();
        Assert.Equal(1, await Store.CountFailingAsync(Cancellation));
        Assert.Equal(nameof(ErasureJob), Assert.Single(Storage.GetService<SkippedItemTracker>().Problems).Job);

        await Store.RequestAsync(Kind, "new", Cancellation);
        Assert.Equal("new", Assert.Single(await Store.ListDueAsync(1, Cancellation)).RecordId);

        _people.Failing.Clear();
        await RunAsync();
        Assert.True(await IsCompletedAsync("bob"));
        Assert.Equal(0, await Store.CountFailingAsync(Cancellation));
    }

    [Fact]
    public async Task Run_ProgressOnAWithheldRecord_KeepsItWithheldUntilItIsGone()
    {
        _people.Failing.Add("bob");
        await Store.RequestAsync(Kind, "bob", Cancellation);
        for (var attempt = 0; attempt < ErasureStore.FailuresBeforeWarning; attempt++)
        {
            await RunAsync();
        }

        _people.Failing.Clear();
        _people.Unfinished.Add("bob");
        await RunAsync();
        Assert.Equal((Kind, "bob"), Assert.Single(await Store.ListWithheldAsync(Cancellation)));

        _people.Unfinished.Clear();
        await RunAsync();
        Assert.Empty(await Store.ListWithheldAsync(Cancellation));
    }

    [Fact]
    public async Task Finish_AfterARepeatedRequest_LeavesTheErasurePending()
    {
        await Store.RequestAsync(Kind, "ada", Cancellation);
        var outdated = Assert.Single(await Store.ListDueAsync(10, Cancellation));
        await Store.RequestAsync(Kind, "ada", Cancellation);
        await Store.MarkErasedAsync(outdated, clearId: true, Cancellation);

        var current = Assert.Single(await Store.ListDueAsync(10, Cancellation));
        await Store.MarkErasedAsync(current, clearId: true, Cancellation);
        var scrubbed = await Store.ListErasedAsync(10, Cancellation);
        await Store.RequestAsync(Kind, "ada", Cancellation);
        await Store.CompleteAsync(scrubbed, Cancellation);

        Assert.Equal("ada", Assert.Single(await Store.ListDueAsync(10, Cancellation)).RecordId);
    }

    [Fact]
    public async Task Run_WithOnlyFingerprints_ErasesTheRecordsThatExist()
    {
        foreach (var id in (string[])["ada", "never-stored"])
        {
            await Storage
                .GetService<Tables>()
                .WriteAsync(
                    "INSERT INTO erasure (kind, fingerprint, requested_at) VALUES (@kind, @fingerprint, 0)",
                    new { kind = Kind, fingerprint = ErasureFingerprint.Compute(Kind, id) },
                    Cancellation
                );
        }

        await RunAsync();

        Assert.Equal("bob", Assert.Single(_people.Ids));
        Assert.True(await IsCompletedAsync("ada"));
        Assert.True(await IsCompletedAsync("never-stored"));
    }

    [Fact]
    public async Task Run_WithAListOfErasures_WritesItBeforeErasingAndAfterAStart()
    {
        using var folder = new TemporaryFolder();
        var path = Path.Combine(folder.Path, ErasureFile.DefaultName);
        var file = new ErasureFile(path);
        var unwritable = new ErasureFile(Path.Combine(folder.Path, "missing", ErasureFile.DefaultName));
        await Store.RequestAsync(Kind, "ada", Cancellation);

        await Assert.ThrowsAnyAsync<IOException>(() => RunAsync(unwritable));
        Assert.False(await IsCompletedAsync("ada"));

        await RunAsync(file);
        Assert.True(await IsCompletedAsync("ada"));
        Assert.Equal(ErasureFingerprint.Compute(Kind, "ada"), Assert.Single(file.Read()).Fingerprint);

        File.Delete(path);
        await RunAsync(file);
        Assert.Single(file.Read());
    }

    private async Task<bool> IsCompletedAsync(string id) =>
        await Store.FindAsync(Kind, id, Cancellation) is { CompletedAt: not null };

    /// <summary>Runs the job once, late enough for every retry to be due.</summary>
    private Task RunAsync(ErasureFile? file = null)
    {
        Storage.Clock.Advance(TimeSpan.FromHours(1));
        var processor = new ErasureProcessor(
            Store,
            new ErasureFileWriter(Storage.GetService<Tables>(), [_people], file),
            [_people],
            [_copies],
            Storage.GetService<StorageScrubber>(),
            Storage.GetService<SkippedItemTracker>(),
            Storage.Clock,
            NullLogger<ErasureProcessor>.Instance
        );
        return processor.RunAsync(Cancellation);
    }

    private sealed class FakeCopyEraser : ICopyEraser
    {
        public HashSet<string> Failing { get; } = [];

        public List<string> ErasedMailIds { get; } = [];

        public Task EraseAsync(IReadOnlyList<RecordTraces> records, CancellationToken cancellationToken)
        {
            var ids = records.SelectMany(traces => traces.MailIds).ToList();
            if (Failing.Overlaps(ids))
            {
                throw new TimeoutException();
            }

            ErasedMailIds.AddRange(ids);
            return Task.CompletedTask;
        }
    }
}
