namespace Actors.Permits.Tests.Stores;

public abstract class DossierStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private DossierStore Dossiers => Storage.GetService<DossierStore>();

    private DossierQueries Queries => Storage.GetService<DossierQueries>();

    [Fact]
    public async Task SearchFaulty_ByDepartment_CountsOnlyDossiersWithDataErrors()
    {
        var store = Storage.GetService<DossierStore>();
        foreach (
            var dossier in new[]
            {
                PermitSample.CreateFullDossier("a"),
                PermitSample.CreateFullDossier("b"),
                PermitSample.CreateMinimalDossier("c"),
                PermitSample.CreateMinimalDossier("d", group: PermitSample.AinDepartment, faults: ["?"]),
            }
        )
        {
            await store.WriteAsync(dossier, Cancellation);
        }

        var page = await Queries.SearchFaultyAsync(new("paris", "id", Descending: true, Limit: 1), Cancellation);

        Assert.Equal(("b", 2), (Assert.Single(page.Items).Key, page.Total));
    }

    [Fact]
    public async Task Write_ThenRead_RoundTrips()
    {
        var (full, bare) = (PermitSample.CreateFullDossier("44107-1"), PermitSample.CreateMinimalDossier("44107-2"));
        Assert.True(await Dossiers.WriteAsync(full, Cancellation));
        Assert.True(await Dossiers.WriteAsync(bare, Cancellation));
        Storage.Restart();

        Assert.Equal(PermitSample.ToJson(full), PermitSample.ToJson(await Dossiers.ReadAsync("44107-1", Cancellation)));
        Assert.Equal(PermitSample.ToJson(bare), PermitSample.ToJson(await Dossiers.ReadAsync("44107-2", Cancellation)));
        Assert.Null(await Dossiers.ReadAsync("44107-3", Cancellation));
    }

    [Fact]
    public async Task Write_TheNextVersion_ReplacesAlertsAndPermit()
    {
        var first = PermitSample.CreateFullDossier("1-1");
        await Dossiers.WriteAsync(first, Cancellation);
        var second = first with
        {
            Version = 2,
            Record = first.Record with { FirstName = "Ada", State = DossierState.Refused },
            Certificate = null,
            NextLook = null,
            Alerts =
            [
                PermitSample.CreateAlert("1-1", AlertCode.MessageAfterAcceptance),
                PermitSample.CreateAlert("1-1", AlertCode.MessageAfterRefusal, opened: 7),
            ],
            Permit = PermitSample.CreatePermit("1-1", 8, new DateOnly(2027, 1, 1)),
        };
        var third = second with { Version = 3, Alerts = [], Permit = null };

        Assert.True(await Dossiers.WriteAsync(second, Cancellation));
        Assert.Equal(PermitSample.ToJson(second), PermitSample.ToJson(await Dossiers.ReadAsync("1-1", Cancellation)));
        Assert.Equal(8, (await Storage.GetService<PermitStore>().ListAsync(8, Cancellation))[0].Number);
        Assert.Empty(await Storage.GetService<PermitStore>().ListAsync(first.Permit!.Number, Cancellation));
        Assert.True(await Dossiers.WriteAsync(third, Cancellation));
        Assert.Equal(PermitSample.ToJson(third), PermitSample.ToJson(await Dossiers.ReadAsync("1-1", Cancellation)));
        Assert.Empty(
            await Storage.GetService<AlertStore>().ListAsync(new AlertFilter(), after: null, 10, Cancellation)
        );
        Assert.Empty(await Storage.GetService<PermitStore>().ListAsync(8, Cancellation));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(4)]
    public async Task Write_UnexpectedVersion_ChangesNothing(long version)
    {
        var second = PermitSample.CreateFullDossier("1-1") with { Version = 2 };
        await Dossiers.WriteAsync(second with { Version = 1 }, Cancellation);
        await Dossiers.WriteAsync(second, Cancellation);

        Assert.False(
            await Dossiers.WriteAsync(
                PermitSample.CreateMinimalDossier(
                    "1-1",
                    version,
                    alerts: [PermitSample.CreateAlert("1-1", AlertCode.EndMissing)],
                    permit: PermitSample.CreatePermit("1-1", 9)
                ),
                Cancellation
            )
        );

        Assert.Equal(PermitSample.ToJson(second), PermitSample.ToJson(await Dossiers.ReadAsync("1-1", Cancellation)));
    }

    [Fact]
    public async Task Write_UpdateOfAMissingDossier_WritesNothing()
    {
        Assert.False(
            await Dossiers.WriteAsync(PermitSample.CreateFullDossier("1-1") with { Version = 2 }, Cancellation)
        );

        Assert.Null(await Dossiers.ReadAsync("1-1", Cancellation));
        Assert.Empty(
            await Storage.GetService<AlertStore>().ListAsync(new AlertFilter(), after: null, 10, Cancellation)
        );
        Assert.Empty(
            await Storage
                .GetService<PermitStore>()
                .ListAsync(PermitSample.CreateFullDossier("1-1").Permit!.Number, Cancellation)
        );
    }

    [Fact]
    public async Task Write_SameVersionConcurrently_OnlyOneSucceeds()
    {
        foreach (var version in (long[])[1, 2])
        {
            var written = await Task.WhenAll(
                Enumerable
                    .Range(0, 20)
                    .Select(i =>
                        Dossiers
                            .WriteAsync(
                                PermitSample.CreateMinimalDossier(
                                    "1-1",
                                    version,
                                    source: $"{i}",
                                    alerts: [PermitSample.CreateAlert("1-1", opened: i)],
                                    permit: PermitSample.CreatePermit("1-1", i)
                                ),
                                Cancellation
                            )
                            .AsTask()
                    )
            );

            var winner = Array.IndexOf(written, true);
            Assert.Single(written, isWritten => isWritten);
            var stored = (await Dossiers.ReadAsync("1-1", Cancellation))!;
            Assert.Equal(($"{winner}", winner), (stored.Record.SourceId, stored.Permit!.Number));
            Assert.Equal(PermitSample.Noon.AddMinutes(winner), Assert.Single(stored.Alerts).OpenedAt);
        }
    }

    [Fact]
    public async Task Write_ManyDossiersConcurrently_StoresAll()
    {
        foreach (var version in (long[])[1, 2])
        {
            var written = await Task.WhenAll(
                Enumerable
                    .Range(0, 100)
                    .Select(i =>
                        Dossiers
                            .WriteAsync(
                                PermitSample.CreateMinimalDossier(
                                    $"{i}",
                                    version,
                                    alerts: i % 3 == 0
                                        ?
                                        [
                                            PermitSample.CreateAlert($"{i}"),
                                            PermitSample.CreateAlert($"{i}", AlertCode.ReceivedTooLong),
                                        ]
                                        : [],
                                    permit: i % 2 == 0 ? PermitSample.CreatePermit($"{i}", i * version) : null
                                ),
                                Cancellation
                            )
                            .AsTask()
                    )
            );

            Assert.All(written, Assert.True);
        }

        for (var i = 0; i < 100; i += 7)
        {
            var stored = (await Dossiers.ReadAsync($"{i}", Cancellation))!;
            Assert.Equal(
                (2, i % 3 == 0 ? 2 : 0, i % 2 == 0 ? i * 2 : null),
                (stored.Version, stored.Alerts.Length, stored.Permit?.Number)
            );
        }
    }

    [Fact]
    public async Task Delete_MatchingVersion_AlsoRemovesAlertsAndPermit()
    {
        await Dossiers.WriteAsync(PermitSample.CreateFullDossier("1-1"), Cancellation);
        await Dossiers.WriteAsync(PermitSample.CreateFullDossier("1-2"), Cancellation);

        Assert.False(await Dossiers.DeleteAsync("1-1", 2, Cancellation));
        Assert.NotNull((await Dossiers.ReadAsync("1-1", Cancellation))!.Permit);
        Assert.True(await Dossiers.DeleteAsync("1-1", 1, Cancellation));
        Assert.False(await Dossiers.DeleteAsync("1-1", 1, Cancellation));

        Assert.Null(await Dossiers.ReadAsync("1-1", Cancellation));
        var alerts = await Storage.GetService<AlertStore>().ListAsync(new AlertFilter(), after: null, 10, Cancellation);
        Assert.Equal(["1-2", "1-2"], alerts.Select(alert => alert.Key));
        Assert.Equal(
            "1-2",
            (
                await Storage
                    .GetService<PermitStore>()
                    .ListAsync(PermitSample.CreateFullDossier("1-1").Permit!.Number, Cancellation)
            )[0].Key
        );
        Assert.True(await Dossiers.WriteAsync(PermitSample.CreateMinimalDossier("1-1"), Cancellation));
        Assert.Equal(
            PermitSample.ToJson(PermitSample.CreateMinimalDossier("1-1")),
            PermitSample.ToJson(await Dossiers.ReadAsync("1-1", Cancellation))
        );
    }

    [Fact]
    public async Task ListDue_ReturnsEarliestFirst()
    {
        await AddAsync(
            PermitSample.CreateMinimalDossier("late", nextCheck: 2),
            PermitSample.CreateMinimalDossier("early", nextCheck: -5),
            PermitSample.CreateMinimalDossier("never"),
            PermitSample.CreateMinimalDossier("now", nextCheck: 0),
            PermitSample.CreateMinimalDossier("future", nextCheck: 3)
        );

        Assert.Equal(
            ["early", "now", "late"],
            await Queries.ListKeysDueForEvaluationAsync(PermitSample.Noon.AddMinutes(2), 10, Cancellation)
        );
        Assert.Equal(
            ["early", "now"],
            await Queries.ListKeysDueForEvaluationAsync(PermitSample.Noon.AddMinutes(2), 2, Cancellation)
        );
        await Dossiers.WriteAsync(PermitSample.CreateMinimalDossier("early", version: 2), Cancellation);
        Assert.Equal(["now"], await Queries.ListKeysDueForEvaluationAsync(PermitSample.Noon, 10, Cancellation));
    }

    [Fact]
    public async Task Find_SeveralDossiersWithOneSourceId_ReturnsTheLowestKey()
    {
        await AddAsync(
            PermitSample.CreateMinimalDossier("2", source: "s1"),
            PermitSample.CreateMinimalDossier("1", source: "s1"),
            PermitSample.CreateMinimalDossier("0"),
            PermitSample.CreateMinimalDossier("3", source: "s2")
        );

        Assert.Equal("1", await Queries.FindKeyBySourceIdAsync("s1", Cancellation));
        Assert.Null(await Queries.FindKeyBySourceIdAsync("S2", Cancellation));
    }

    [Fact]
    public async Task ListKeys_InPages_ReturnsThemInUtf8ByteOrder()
    {
        // Characters outside the BMP sort last in UTF-8 byte order, but not in UTF-16.
        string[] keys = ["1-10", "1-2", "A", "a", "é", "\uFF21", "😀"];
        await AddAsync([.. keys.Reverse().Select(key => PermitSample.CreateMinimalDossier(key))]);

        var listed = new List<string>();
        while (await Queries.ListKeysAsync(listed.LastOrDefault(), 2, Cancellation) is { IsEmpty: false } page)
        {
            listed.AddRange(page);
        }

        Assert.Equal(keys, listed);
    }

    [Fact]
    public async Task GetEarliestDecisionTime_IgnoresOpenDossiers()
    {
        await AddAsync(
            PermitSample.CreateMinimalDossier("later", processed: 3),
            PermitSample.CreateMinimalDossier("open"),
            PermitSample.CreateMinimalDossier("first", processed: -1)
        );

        Assert.Equal(PermitSample.Noon.AddMinutes(-1), await Queries.GetEarliestDecisionTimeAsync(Cancellation));
    }

    [Fact]
    public async Task Write_TextTooLongToIndex_IsTruncatedInLists()
    {
        var random = new Random(1);
        var text = new string([.. Enumerable.Range(0, 9_000).Select(_ => (char)random.Next('\u4E00', '\u9FFF'))]);
        var (long1, long2) = ("0123\0" + text, $"{text[..199]}😀");
        var written = PermitSample.CreateMinimalDossier(
            "a",
            processed: 0,
            source: long1,
            group: new DossierGroup("75", long2),
            faults: [text]
        );
        written = written with { Record = written.Record with { Nationality = long1 } };
        await AddAsync(written);

        Assert.Equal(PermitSample.ToJson(written), PermitSample.ToJson(await Dossiers.ReadAsync("a", Cancellation)));
        var tables = Storage.GetService<Tables>();
        var nationality = await tables.FindAsync<string>("SELECT nationality FROM permit_case", null, Cancellation);
        Assert.Equal("0123" + text[..196], nationality);
        Assert.Equal(
            text[..199],
            await tables.FindAsync<string>("SELECT group_label FROM permit_case", null, Cancellation)
        );
        Assert.Equal("a", await Queries.FindKeyBySourceIdAsync(long1, Cancellation));
        Assert.Equal(
            [text],
            Assert.Single((await Queries.SearchFaultyAsync(new(Limit: 1), Cancellation)).Items).Faults
        );
    }

    [Fact]
    public async Task SearchFaulty_ReturnsOnlyDossiersWithDataErrors()
    {
        await AddAsync(
            PermitSample.CreateMinimalDossier("c", faults: ["Third."]),
            PermitSample.CreateMinimalDossier("b"),
            PermitSample.CreateMinimalDossier("a", faults: ["First.", "Second, “with” marks."]),
            PermitSample.CreateMinimalDossier("d", faults: ["Fourth."])
        );

        var listed = (await Queries.SearchFaultyAsync(new(Limit: 2), Cancellation)).Items;

        Assert.Equal(["a", "c"], listed.Select(faulty => faulty.Key));
        Assert.Equal((PermitSample.ParisDepartment, PermitSample.Noon), (listed[0].Group, listed[0].SavedAt));
        Assert.Equal(["First.", "Second, “with” marks."], listed[0].Faults);
        Assert.Equal(
            ["d"],
            (await Queries.SearchFaultyAsync(new(Offset: 2), Cancellation)).Items.Select(faulty => faulty.Key)
        );
        await Dossiers.WriteAsync(PermitSample.CreateMinimalDossier("a", version: 2), Cancellation);
        Assert.Equal(
            ["c", "d"],
            (await Queries.SearchFaultyAsync(new(), Cancellation)).Items.Select(faulty => faulty.Key)
        );
    }

    [Fact]
    public async Task Count_GroupsByDepartmentAndState()
    {
        await AddAsync(
            PermitSample.CreateMinimalDossier("a", state: DossierState.Closed),
            PermitSample.CreateMinimalDossier("b", state: DossierState.Received),
            PermitSample.CreateMinimalDossier("c", state: DossierState.Closed),
            PermitSample.CreateMinimalDossier("d", group: PermitSample.AinDepartment, state: DossierState.Refused),
            PermitSample.CreateMinimalDossier("e", group: new DossierGroup("", ""))
        );

        Assert.Equal(
            [
                new DossierCount(new DossierGroup("", ""), DossierState.Initiated, 1),
                new DossierCount(PermitSample.AinDepartment, DossierState.Refused, 1),
                new DossierCount(PermitSample.ParisDepartment, DossierState.Received, 1),
                new DossierCount(PermitSample.ParisDepartment, DossierState.Closed, 2),
            ],
            await Queries.CountByGroupAndStateAsync(Cancellation)
        );
        await Dossiers.WriteAsync(
            PermitSample.CreateMinimalDossier(
                "a",
                version: 2,
                group: PermitSample.AinDepartment,
                state: DossierState.Closed
            ),
            Cancellation
        );
        await Dossiers.WriteAsync(
            PermitSample.CreateMinimalDossier("c", version: 2, state: DossierState.Closed),
            Cancellation
        );
        await Dossiers.DeleteAsync("e", 1, Cancellation);
        await Dossiers.DeleteAsync("b", 1, Cancellation);
        Assert.Equal(
            [
                new DossierCount(PermitSample.AinDepartment, DossierState.Closed, 1),
                new DossierCount(PermitSample.AinDepartment, DossierState.Refused, 1),
                new DossierCount(PermitSample.ParisDepartment, DossierState.Closed, 1),
            ],
            await Queries.CountByGroupAndStateAsync(Cancellation)
        );
    }

    [Fact]
    public async Task ListWithOtherOrigin_SeveralSourcesAndTheApi_ReturnsOnlyThoseOfOtherSources()
    {
        await AddAsync(Create("a", "33"), Create("b", "22"), Create("c", "11"), Create("d", origin: null));

        Assert.Equal(2, await Queries.CountWithOtherOriginAsync("22", Cancellation));
        Assert.Equal(3, await Queries.CountWithOtherOriginAsync("", Cancellation));
        var first = await Queries.ListWithOtherOriginAsync("22", after: null, 1, Cancellation);
        var rest = await Queries.ListWithOtherOriginAsync("22", "a", 10, Cancellation);
        Assert.Equal(new DossierVersion("a", 1), Assert.Single(first));
        Assert.Equal(new DossierVersion("c", 1), Assert.Single(rest));

        static StoredDossier Create(string key, string? origin)
        {
            var dossier = PermitSample.CreateMinimalDossier(key);
            return dossier with { Record = dossier.Record with { Origin = origin } };
        }
    }

    private async Task AddAsync(params StoredDossier[] dossiers)
    {
        foreach (var added in dossiers)
        {
            Assert.True(await Dossiers.WriteAsync(added, Cancellation));
        }
    }
}
