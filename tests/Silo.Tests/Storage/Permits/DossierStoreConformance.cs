namespace Actors.Silo.Tests.Storage.Permits;

public abstract class DossierStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private DossierStore Cases => Storage.Service<DossierStore>();

    [Fact]
    public async Task SearchFaulty_ByDepartment_CountsOnlyThoseWithFaults()
    {
        var store = Storage.Service<DossierStore>();
        foreach (
            var dossier in new[]
            {
                Sample.Full("a"),
                Sample.Full("b"),
                Sample.Case("c"),
                Sample.Case("d", group: Sample.Ain, faults: ["?"]),
            }
        )
        {
            await store.WriteAsync(dossier, Cancel);
        }

        var page = await store.SearchFaultyAsync(new("paris", "dossier", Descending: true, Limit: 1), Cancel);

        Assert.Equal(("b", 2), (Assert.Single(page.Items).Key, page.Total));
    }

    [Fact]
    public async Task Write_ThenRead_IsTheSame()
    {
        var (full, bare) = (Sample.Full("44107-1"), Sample.Case("44107-2"));
        Assert.True(await Cases.WriteAsync(full, Cancel));
        Assert.True(await Cases.WriteAsync(bare, Cancel));
        Storage.Restart();

        Assert.Equal(Sample.Text(full), Sample.Text(await Cases.ReadAsync("44107-1", Cancel)));
        Assert.Equal(Sample.Text(bare), Sample.Text(await Cases.ReadAsync("44107-2", Cancel)));
        Assert.Null(await Cases.ReadAsync("44107-3", Cancel));
    }

    [Fact]
    public async Task Write_TheNextVersion_ReplacesAlertsAndPermit()
    {
        var first = Sample.Full("1-1");
        await Cases.WriteAsync(first, Cancel);
        var second = first with
        {
            Version = 2,
            Record = first.Record with { FirstName = "Ada", State = DossierState.Refused },
            Certificate = null,
            NextLook = null,
            Alerts =
            [
                Sample.Alert("1-1", AlertCode.MessageAfterAcceptance),
                Sample.Alert("1-1", AlertCode.MessageAfterRefusal, opened: 7),
            ],
            Permit = Sample.Permit("1-1", 8, new DateOnly(2027, 1, 1)),
        };
        var third = second with { Version = 3, Alerts = [], Permit = null };

        Assert.True(await Cases.WriteAsync(second, Cancel));
        Assert.Equal(Sample.Text(second), Sample.Text(await Cases.ReadAsync("1-1", Cancel)));
        Assert.Equal(8, (await Storage.Service<PermitStore>().FindAsync(8, Cancel))?.Number);
        Assert.Null(await Storage.Service<PermitStore>().FindAsync(first.Permit!.Number, Cancel));
        Assert.True(await Cases.WriteAsync(third, Cancel));
        Assert.Equal(Sample.Text(third), Sample.Text(await Cases.ReadAsync("1-1", Cancel)));
        Assert.Empty(await Storage.Service<AlertStore>().ListAsync(new AlertFilter(), after: null, 10, Cancel));
        Assert.Null(await Storage.Service<PermitStore>().FindAsync(8, Cancel));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(4)]
    public async Task Write_AnotherVersionThanTheNext_ChangesNothing(long version)
    {
        var second = Sample.Full("1-1") with { Version = 2 };
        await Cases.WriteAsync(second with { Version = 1 }, Cancel);
        await Cases.WriteAsync(second, Cancel);

        Assert.False(
            await Cases.WriteAsync(
                Sample.Case(
                    "1-1",
                    version,
                    alerts: [Sample.Alert("1-1", AlertCode.EndMissing)],
                    permit: Sample.Permit("1-1", 9)
                ),
                Cancel
            )
        );

        Assert.Equal(Sample.Text(second), Sample.Text(await Cases.ReadAsync("1-1", Cancel)));
    }

    [Fact]
    public async Task Write_AsIfThereWereOneBefore_WritesNothing()
    {
        Assert.False(await Cases.WriteAsync(Sample.Full("1-1") with { Version = 2 }, Cancel));

        Assert.Null(await Cases.ReadAsync("1-1", Cancel));
        Assert.Empty(await Storage.Service<AlertStore>().ListAsync(new AlertFilter(), after: null, 10, Cancel));
        Assert.Null(await Storage.Service<PermitStore>().FindAsync(Sample.Full("1-1").Permit!.Number, Cancel));
    }

    [Fact]
    public async Task Write_OfTheSameVersionByMany_IsOneOfThem()
    {
        foreach (var version in (long[])[1, 2])
        {
            var written = await Task.WhenAll(
                Enumerable
                    .Range(0, 20)
                    .Select(i =>
                        Cases
                            .WriteAsync(
                                Sample.Case(
                                    "1-1",
                                    version,
                                    source: $"{i}",
                                    alerts: [Sample.Alert("1-1", opened: i)],
                                    permit: Sample.Permit("1-1", i)
                                ),
                                Cancel
                            )
                            .AsTask()
                    )
            );

            var winner = Array.IndexOf(written, true);
            Assert.Single(written, isWritten => isWritten);
            var stored = (await Cases.ReadAsync("1-1", Cancel))!;
            Assert.Equal(($"{winner}", winner), (stored.Record.SourceId, stored.Permit!.Number));
            Assert.Equal(Sample.Noon.AddMinutes(winner), Assert.Single(stored.Alerts).OpenedAt);
        }
    }

    [Fact]
    public async Task Write_OfManyAtOnce_IsEachOfThem()
    {
        foreach (var version in (long[])[1, 2])
        {
            var written = await Task.WhenAll(
                Enumerable
                    .Range(0, 500)
                    .Select(i =>
                        Cases
                            .WriteAsync(
                                Sample.Case(
                                    $"{i}",
                                    version,
                                    alerts: i % 3 == 0
                                        ? [Sample.Alert($"{i}"), Sample.Alert($"{i}", AlertCode.ReceivedTooLong)]
                                        : [],
                                    permit: i % 2 == 0 ? Sample.Permit($"{i}", i * version) : null
                                ),
                                Cancel
                            )
                            .AsTask()
                    )
            );

            Assert.All(written, Assert.True);
        }

        for (var i = 0; i < 500; i += 7)
        {
            var stored = (await Cases.ReadAsync($"{i}", Cancel))!;
            Assert.Equal(
                (2, i % 3 == 0 ? 2 : 0, i % 2 == 0 ? i * 2 : null),
                (stored.Version, stored.Alerts.Length, stored.Permit?.Number)
            );
        }
    }

    [Fact]
    public async Task Delete_TakesAlertsAndPermit_IfItIsThisVersion()
    {
        await Cases.WriteAsync(Sample.Full("1-1"), Cancel);
        await Cases.WriteAsync(Sample.Full("1-2"), Cancel);

        Assert.False(await Cases.DeleteAsync("1-1", 2, Cancel));
        Assert.NotNull((await Cases.ReadAsync("1-1", Cancel))!.Permit);
        Assert.True(await Cases.DeleteAsync("1-1", 1, Cancel));
        Assert.False(await Cases.DeleteAsync("1-1", 1, Cancel));

        Assert.Null(await Cases.ReadAsync("1-1", Cancel));
        var alerts = await Storage.Service<AlertStore>().ListAsync(new AlertFilter(), after: null, 10, Cancel);
        Assert.Equal(["1-2", "1-2"], alerts.Select(alert => alert.Key));
        Assert.Equal(
            "1-2",
            (await Storage.Service<PermitStore>().FindAsync(Sample.Full("1-1").Permit!.Number, Cancel))?.Key
        );
        Assert.True(await Cases.WriteAsync(Sample.Case("1-1"), Cancel));
        Assert.Equal(Sample.Text(Sample.Case("1-1")), Sample.Text(await Cases.ReadAsync("1-1", Cancel)));
    }

    [Fact]
    public async Task Due_IsTheEarliestFirst()
    {
        await AddAsync(
            Sample.Case("late", look: 2),
            Sample.Case("early", look: -5),
            Sample.Case("never"),
            Sample.Case("now", look: 0),
            Sample.Case("future", look: 3)
        );

        Assert.Equal(["early", "now", "late"], await Cases.DueAsync(Sample.Noon.AddMinutes(2), 10, Cancel));
        Assert.Equal(["early", "now"], await Cases.DueAsync(Sample.Noon.AddMinutes(2), 2, Cancel));
        await Cases.WriteAsync(Sample.Case("early", version: 2), Cancel);
        Assert.Equal(["now"], await Cases.DueAsync(Sample.Noon, 10, Cancel));
    }

    [Fact]
    public async Task Find_IsBySource_TheFirstOfSeveral()
    {
        await AddAsync(
            Sample.Case("2", source: "s1"),
            Sample.Case("1", source: "s1"),
            Sample.Case("0"),
            Sample.Case("3", source: "s2")
        );

        Assert.Equal("1", await Cases.FindAsync("s1", Cancel));
        Assert.Null(await Cases.FindAsync("S2", Cancel));
    }

    [Fact]
    public async Task Keys_AreInTheOrderOfBytes_InParts()
    {
        // Characters outside the BMP sort last in UTF-8 byte order, but not in UTF-16.
        string[] keys = ["1-10", "1-2", "A", "a", "é", "\uFF21", "😀"];
        await AddAsync([.. keys.Reverse().Select(key => Sample.Case(key))]);

        var listed = new List<string>();
        while (await Cases.KeysAsync(listed.LastOrDefault(), 2, Cancel) is { IsEmpty: false } part)
        {
            listed.AddRange(part);
        }

        Assert.Equal(keys, listed);
    }

    [Fact]
    public async Task Processed_IsByTimeThenKey()
    {
        await AddAsync(
            Sample.Case("d", processed: 3),
            Sample.Case("b", processed: 1),
            Sample.Case("a", processed: 1, group: Sample.Ain),
            Sample.Case("c", processed: 1),
            Sample.Case("open"),
            Sample.Case("before", processed: -1),
            Sample.Case("until", processed: 4),
            Sample.Full("full")
        );
        var (from, until) = (Sample.Noon, Sample.Noon.AddMinutes(4));

        Assert.Equal(
            ["a", "b", "c", "d"],
            (await Cases.ProcessedAsync(group: null, from, until, Cancel)).Select(processed => processed.Key)
        );
        Assert.Equal(
            ["b", "c", "d"],
            (await Cases.ProcessedAsync("75", from, until, Cancel)).Select(processed => processed.Key)
        );
        Assert.Empty(await Cases.ProcessedAsync("7", from, until, Cancel));
        Assert.Equal(
            (await Cases.ProcessedAsync(group: null, DateTimeOffset.UnixEpoch, until, Cancel))[0].ProcessedAt,
            await Cases.FirstProcessedAsync(Cancel)
        );
        var record = Sample.Full("full").Record;
        Assert.Equal(
            new ProcessedDossier(
                "full",
                record.Group,
                record.State,
                record.InitiatedAt,
                record.ReceivedAt,
                record.ProcessedAt!.Value,
                record.Starts,
                record.Ends,
                record.Nationality
            ),
            Assert.Single(
                await Cases.ProcessedAsync("75", record.ProcessedAt.Value, record.ProcessedAt.Value.AddTicks(1), Cancel)
            )
        );
    }

    [Fact]
    public async Task Write_TextsThatNoIndexHolds_AreListedWithoutTheirEnds()
    {
        var random = new Random(1);
        var text = new string([.. Enumerable.Range(0, 9_000).Select(_ => (char)random.Next('\u4E00', '\u9FFF'))]);
        var (long1, long2) = ("0123\0" + text, $"{text[..199]}😀");
        var written = Sample.Case(
            "a",
            processed: 0,
            source: long1,
            group: new DossierGroup("75", long2),
            faults: [text]
        );
        written = written with { Record = written.Record with { Nationality = long1 } };
        await AddAsync(written);

        Assert.Equal(Sample.Text(written), Sample.Text(await Cases.ReadAsync("a", Cancel)));
        var listed = Assert.Single(await Cases.ProcessedAsync("75", Sample.Noon, Sample.Noon.AddDays(1), Cancel));
        Assert.Equal(("0123" + text[..196], text[..199]), (listed.Nationality, listed.Group.Label));
        Assert.Equal("a", await Cases.FindAsync(long1, Cancel));
        Assert.Equal([text], Assert.Single(await Cases.FaultyAsync(after: null, 1, Cancel)).Faults);
    }

    [Fact]
    public async Task Faulty_AreThoseWithFaults()
    {
        await AddAsync(
            Sample.Case("c", faults: ["Third."]),
            Sample.Case("b"),
            Sample.Case("a", faults: ["First.", "Second, “with” marks."]),
            Sample.Case("d", faults: ["Fourth."])
        );

        var listed = await Cases.FaultyAsync(after: null, 2, Cancel);

        Assert.Equal(["a", "c"], listed.Select(faulty => faulty.Key));
        Assert.Equal((Sample.Paris, Sample.Noon), (listed[0].Group, listed[0].SavedAt));
        Assert.Equal(["First.", "Second, “with” marks."], listed[0].Faults);
        Assert.Equal(["d"], (await Cases.FaultyAsync("c", 10, Cancel)).Select(faulty => faulty.Key));
        await Cases.WriteAsync(Sample.Case("a", version: 2), Cancel);
        Assert.Equal(["c", "d"], (await Cases.FaultyAsync(after: null, 10, Cancel)).Select(faulty => faulty.Key));
    }

    [Fact]
    public async Task Count_IsByDepartmentAndState()
    {
        await AddAsync(
            Sample.Case("a", state: DossierState.Closed),
            Sample.Case("b", state: DossierState.Received),
            Sample.Case("c", state: DossierState.Closed),
            Sample.Case("d", group: Sample.Ain, state: DossierState.Refused),
            Sample.Case("e", group: new DossierGroup("", ""))
        );

        Assert.Equal(
            [
                new DossierCount(new DossierGroup("", ""), DossierState.Initiated, 1),
                new DossierCount(Sample.Ain, DossierState.Refused, 1),
                new DossierCount(Sample.Paris, DossierState.Received, 1),
                new DossierCount(Sample.Paris, DossierState.Closed, 2),
            ],
            await Cases.CountAsync(Cancel)
        );
        await Cases.WriteAsync(Sample.Case("a", version: 2, group: Sample.Ain, state: DossierState.Closed), Cancel);
        await Cases.WriteAsync(Sample.Case("c", version: 2, state: DossierState.Closed), Cancel);
        await Cases.DeleteAsync("e", 1, Cancel);
        await Cases.DeleteAsync("b", 1, Cancel);
        Assert.Equal(
            [
                new DossierCount(Sample.Ain, DossierState.Closed, 1),
                new DossierCount(Sample.Ain, DossierState.Refused, 1),
                new DossierCount(Sample.Paris, DossierState.Closed, 1),
            ],
            await Cases.CountAsync(Cancel)
        );
    }

    private async Task AddAsync(params StoredDossier[] cases)
    {
        foreach (var added in cases)
        {
            Assert.True(await Cases.WriteAsync(added, Cancel));
        }
    }
}

public sealed class SqliteDossierStoreTests : DossierStoreConformance<SqliteHarness>;
