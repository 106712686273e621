namespace Actors.Permits.Tests.Stores;

public abstract class PermitStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private PermitStore Permits => Storage.GetService<PermitStore>();

    private DossierQueries Queries => Storage.GetService<DossierQueries>();

    [Fact]
    public async Task List_SeveralPermitsWithOneNumber_StartsWithTheHighestDossierKey()
    {
        var permit = PermitSample.CreatePermit("b", 7, new DateOnly(2026, 12, 31));
        await AddAsync(permit, PermitSample.CreatePermit("a", 7), PermitSample.CreatePermit("c", 8));
        Storage.Restart();

        Assert.Equal(PermitSample.ToJson(permit), PermitSample.ToJson((await Permits.ListAsync(7, Cancellation))[0]));
        Assert.Equal("c", (await Permits.ListAsync(8, Cancellation))[0].Key);
        Assert.Empty(await Permits.ListAsync(9, Cancellation));
    }

    [Fact]
    public async Task Delete_RemovesExpiredPermitsInBatches()
    {
        var last = new DateOnly(2026, 3, 1);
        await AddAsync([
            .. Enumerable.Range(0, 5).Select(i => PermitSample.CreatePermit($"{i}", i, last.AddDays(i))),
            PermitSample.CreatePermit("introduction", 9),
        ]);

        Assert.Equal(2, await Permits.DeleteExpiredAsync(last.AddDays(3), 2, Cancellation));
        Assert.Equal(1, await Permits.DeleteExpiredAsync(last.AddDays(3), 2, Cancellation));
        Assert.Equal(0, await Permits.DeleteExpiredAsync(last.AddDays(3), 2, Cancellation));

        Assert.Empty(await Permits.ListAsync(2, Cancellation));
        Assert.Null((await Storage.GetService<DossierStore>().ReadAsync("2", Cancellation))!.Permit);
        Assert.NotEmpty(await Permits.ListAsync(3, Cancellation));
        Assert.NotEmpty(await Permits.ListAsync(9, Cancellation));
    }

    [Fact]
    public async Task Lookups_ArePagedNewestFirst()
    {
        for (var i = 0; i < 5; i++)
        {
            await Permits.AddLookupAsync(CreateLookup(i), PermitSample.Day, Cancellation);
        }

        Storage.Restart();
        var first = await Permits.ListLookupsAsync(number: null, before: null, 3, Cancellation);
        var second = await Permits.ListLookupsAsync(number: null, first[^1].Position, 3, Cancellation);

        Assert.Equal(
            [CreateLookup(4), CreateLookup(3), CreateLookup(2), CreateLookup(1), CreateLookup(0)],
            first.Concat(second).Select(row => row.Lookup)
        );
        Assert.Equal(
            [CreateLookup(4), CreateLookup(2), CreateLookup(0)],
            (await Permits.ListLookupsAsync(0, before: null, 10, Cancellation)).Select(row => row.Lookup)
        );
        Assert.Equal(
            [CreateLookup(0)],
            (await Permits.ListLookupsAsync(0, first[^1].Position, 10, Cancellation)).Select(row => row.Lookup)
        );
    }

    [Fact]
    public async Task AddLookup_Concurrently_StoresAll()
    {
        await Task.WhenAll(
            Enumerable
                .Range(0, 100)
                .Select(i => Permits.AddLookupAsync(CreateLookup(i), PermitSample.Day, Cancellation).AsTask())
        );

        var listed = await Permits.ListLookupsAsync(number: null, before: null, 1_000, Cancellation);

        Assert.Equal(
            Enumerable.Range(0, 100).Select(CreateLookup),
            listed.Select(row => row.Lookup).OrderBy(lookup => lookup.At)
        );
        Assert.Equal(100, listed.Select(row => row.Position).Distinct().Count());
    }

    [Fact]
    public async Task AddLookup_FromManyCallers_IsBoundedForEachPermitResultAndDay()
    {
        var flood = new PermitLookup(PermitSample.Noon, Number: 1, IsValid: false, Client: "");
        for (var i = 0; i < 210; i++)
        {
            await Permits.AddLookupAsync(flood with { Client = $"network {i}" }, PermitSample.Day, Cancellation);
        }

        PermitLookup[] others =
        [
            flood with
            {
                IsValid = true,
            },
            flood with
            {
                Number = 2,
            },
            flood with
            {
                At = flood.At.AddDays(1),
            },
        ];
        foreach (var lookup in others)
        {
            await Permits.AddLookupAsync(lookup, PermitSample.Day, Cancellation);
        }

        var listed = await Permits.ListLookupsAsync(number: null, before: null, 1_000, Cancellation);
        Assert.Equal(203, listed.Length);
        Assert.Equal(others, listed.Take(3).Reverse().Select(row => row.Lookup));
    }

    [Fact]
    public async Task DeleteLookups_RemovesOldRowsInBatches()
    {
        for (var i = 0; i < 5; i++)
        {
            await Permits.AddLookupAsync(CreateLookup(i), PermitSample.Day, Cancellation);
        }

        Assert.Equal(2, await Permits.DeleteOldLookupsAsync(PermitSample.Noon.AddMinutes(3), 2, Cancellation));
        Assert.Equal(1, await Permits.DeleteOldLookupsAsync(PermitSample.Noon.AddMinutes(3), 2, Cancellation));
        Assert.Equal(
            [CreateLookup(4), CreateLookup(3)],
            (await Permits.ListLookupsAsync(number: null, before: null, 10, Cancellation)).Select(row => row.Lookup)
        );
    }

    [Fact]
    public async Task Register_FindsPermitsByNameNumberStatusOriginAndImport()
    {
        var day = new DateOnly(2026, 3, 1);
        var importId = Guid.NewGuid();
        var entry = new PermitEntry(
            "Zoé",
            "Lefèvre",
            new DateOnly(1965, 2, 3),
            day,
            day,
            "A3 Puffin",
            "12345678900012",
            Reference: "AT-26/7"
        );
        var manual = ManualPermits.ToDossier(ManualPermits.GetKey(100_001), entry);
        var fetched = manual with { Key = "1-100002", Number = 100_002, LastName = "Roux" };
        var dossiers = Storage.GetService<DossierStore>();
        await dossiers.WriteAsync(Create(manual).WithImport(importId, size: 3, replaced: null), Cancellation);
        await dossiers.WriteAsync(Create(fetched) with { WithdrawnAt = PermitSample.Noon }, Cancellation);
        await dossiers.WriteAsync(Create(fetched with { Key = "1-3", State = DossierState.Refused }), Cancellation);
        var register = Storage.GetService<PermitRegister>();

        Assert.Equal([manual.Key, fetched.Key], await SearchAsync("ZOE"));
        Assert.Equal([manual.Key], await SearchAsync("lefevre at-26/7"));
        Assert.Equal([manual.Key], await SearchAsync("lefevre puffin"));
        Assert.Equal([fetched.Key], await SearchAsync("roeux"));
        Assert.Equal([fetched.Key], await SearchAsync("N° 100 002"));
        Assert.Equal([manual.Key], await SearchAsync("", PermitFilter.Valid));
        Assert.Equal([manual.Key], await SearchAsync("", PermitFilter.Expired, daysLater: 1));
        Assert.Equal([manual.Key], await SearchAsync("", PermitFilter.Upcoming, daysLater: -1));
        Assert.Equal([fetched.Key], await SearchAsync("", PermitFilter.Withdrawn));
        Assert.Equal(PermitSample.Noon, (await register.FindAsync(fetched.Key, Cancellation))?.WithdrawnAt);
        Assert.Equal([manual.Key], await SearchAsync("lefevre 123 456 789"));
        Assert.Equal(2, (await register.ListByReferenceAsync("AT267", Cancellation)).Count);
        Assert.Empty(await register.ListByReferenceAsync("26", Cancellation));
        var listed = await register.SearchAsync(status: null, today: default, new(), Cancellation);
        var exported = await register.ReadAllAsync(Cancellation).ToListAsync(Cancellation);
        Assert.Equal(2, exported.Count);
        Assert.Equal(listed.Items.Select(permit => permit.Number), exported.Select(permit => permit.Number));
        Assert.Equal(100_001, (await register.ReadManualAsync(Cancellation).SingleAsync(Cancellation)).Number);
        Assert.True(await register.HasOwnPermitAsync(Cancellation));
        Assert.Equal(100_002, Assert.Single(await register.FindSourceNumbersAsync([100_001, 100_002], Cancellation)));
        Assert.Equal(
            new(importId, PermitSample.Noon, 1, 2),
            Assert.Single(await register.ListImportsAsync(Cancellation))
        );
        Assert.Equal(manual.Key, Assert.Single(await register.ListImportedKeysAsync(importId, Cancellation)));
        Assert.Equal(1, await register.CountUndoableAsync(importId, Cancellation));
        Assert.Equal(2, (await Queries.CountByGroupAndStateAsync(Cancellation)).Sum(count => count.Count));

        static StoredDossier Create(Dossier record) =>
            StoredDossier.From(old: null, record, PermitSample.Noon) with
            {
                Version = 1,
            };

        async Task<string[]> SearchAsync(string text, PermitFilter? status = null, int daysLater = 0)
        {
            var page = await register.SearchAsync(status, day.AddDays(daysLater), new(text, "lastName"), Cancellation);
            return [.. page.Items.Select(permit => permit.Record.Key)];
        }
    }

    [Fact]
    public async Task ListNumbers_ByReference_FindsTheValidPermitsUnlessTheyAreTooMany()
    {
        var day = new DateOnly(2026, 3, 1);
        var key = PermitReferences.GetKey("m-007")!;
        for (var i = 0; i < 5; i++)
        {
            var entry = new PermitEntry("", "Kay", BirthDate: null, day.AddDays(i), day.AddDays(9), Reference: "M/007");
            await EnterAsync(ManualPermits.GetKey(100_000 + i), entry, i == 0 ? PermitSample.Noon : null);
        }

        Assert.Empty(await Permits.ListNumbersAsync(key, day, Cancellation));
        Assert.Equal(100_001, Assert.Single(await Permits.ListNumbersAsync(key, day.AddDays(1), Cancellation)));
        Assert.Empty(await Permits.ListNumbersAsync("M008", day.AddDays(1), Cancellation));
        Assert.Equal(3, (await Permits.ListNumbersAsync(key, day.AddDays(3), Cancellation)).Length);
        Assert.Empty(await Permits.ListNumbersAsync(key, day.AddDays(4), Cancellation));
    }

    [Theory]
    [InlineData("9407-500002", 500_002L)]
    [InlineData("9408-500002", null)]
    [InlineData("500002", null)]
    public async Task FindByDossierKey_NeedsTheWholeKey(string text, long? number)
    {
        const string Key = "9407-500002";
        var dossier = PermitSample.CreateMinimalDossier(Key, permit: PermitSample.CreatePermit(Key, 500_002));
        await Storage.GetService<DossierStore>().WriteAsync(dossier, Cancellation);

        Assert.Equal(number, await Permits.FindByDossierKeyAsync(TypedPermitNumber.Parse(text)!, Cancellation));
    }

    [Fact]
    public async Task Register_FindsAWardensPermit_OnlyByAWholeValueThatWardensSee()
    {
        var register = Storage.GetService<PermitRegister>();
        var day = new DateOnly(2026, 3, 1);
        var fleet = string.Join(", ", Enumerable.Range(10, 12).Select(number => $"FL{number} EET"));
        var details = PermitDetails.From([
            new("plate", $"TV48 CNH, {fleet}, AB-123-CD"),
            new("address", "75 Mill Lane"),
        ]);
        var entry = new PermitEntry("", "Kay", BirthDate: null, day, day, Reference: "RP-7 · box 2")
        {
            Details = details,
        };
        await EnterAsync(ManualPermits.GetKey(100_001), entry);
        string[] identifiers = ["tv48cnh", "T V48-CNH", "ab 123 cd", "rp7", "n° 100 001"];
        string[] others = ["TV48", "10000", "Kay", "75 Mill Lane", "%", " "];

        var found = new List<string>();
        foreach (var text in identifiers.Concat(others))
        {
            var candidates = await register.ListByWholeValueAsync(text, Cancellation);
            if (candidates.Any(permit => permit.Record.IsIdentifiedBy(text, [new("plate", "Plate")])))
            {
                found.Add(text);
            }
        }

        Assert.Equal(identifiers, found);
    }

    [Fact]
    public async Task Register_FindsAWardensPermit_ByEachNumberThatWasMergedIntoIt()
    {
        var day = new DateOnly(2026, 3, 1);
        var first = new MergedPermit(100_001, CheckCode: null, new(day, day), Purpose: null, Reference: null);
        var record = ManualPermits.ToDossier(ManualPermits.GetKey(first.Number), new("", "Kay", day, day, day)) with
        {
            Merged = [first, first with { Number = 100_002 }],
        };
        var stored = StoredDossier.From(old: null, record, PermitSample.Noon) with { Version = 1 };
        await Storage.GetService<DossierStore>().WriteAsync(stored, Cancellation);

        foreach (var number in (string[])["100001", "100 002"])
        {
            var found = await Storage.GetService<PermitRegister>().ListByWholeValueAsync(number, Cancellation);
            Assert.True(Assert.Single(found).Record.IsIdentifiedBy(number, details: []));
        }
    }

    [Fact]
    public async Task HasDossiers_IgnoresManualPermits()
    {
        var register = Storage.GetService<PermitRegister>();
        var day = new DateOnly(2026, 3, 1);
        await EnterAsync(ManualPermits.GetKey(100_001), new("", "Kay", BirthDate: null, day, day));
        Assert.False(await register.HasDossiersAsync(Cancellation));

        await AddAsync(PermitSample.CreatePermit("123-7", 7));

        Assert.True(await register.HasDossiersAsync(Cancellation));
    }

    [Fact]
    public async Task RenewedPermit_IsNotValidInAGap_AndIsKeptUntilItsLastTermHasEnded()
    {
        var day = DateOnly.FromDateTime(PermitSample.Noon.UtcDateTime);
        var key = ManualPermits.GetKey(100_001);
        var entry = new PermitEntry("", "Kay", day, day.AddDays(5), day.AddDays(6), Reference: "7");
        var record = ManualPermits.ToDossier(key, entry) with { EarlierTerms = [new(day, day)] };
        var dossiers = Storage.GetService<DossierStore>();
        var register = Storage.GetService<PermitRegister>();
        await dossiers.WriteAsync(
            StoredDossier.From(old: null, record, PermitSample.Noon) with
            {
                Version = 1,
            },
            Cancellation
        );

        foreach (var days in Enumerable.Range(0, 8))
        {
            var today = day.AddDays(days);
            var now = PermitSample.Noon.AddDays(days);
            var upcoming = await register.SearchAsync(PermitFilter.Upcoming, today, new(), Cancellation);
            var expired = Queries.ReadExpiredPagesAsync(new(now, now, now), Cancellation).SelectMany(page => page);
            Assert.Equal(days <= 6, (await Permits.ListNumbersAsync("7", today, Cancellation)).Any());
            Assert.Equal(days is > 0 and < 5, upcoming.Total > 0);
            Assert.Equal(days > 6, await expired.AnyAsync(Cancellation));
        }

        var tables = Storage.GetService<Tables>();
        await tables.WriteAsync(
            "INSERT INTO permit_merged (former_key, key) VALUES ('manual_2', @key)",
            new { key },
            Cancellation
        );
        Assert.Equal(key, await Queries.FindMergedKeyAsync("manual_2", Cancellation));
        Assert.Equal(key, Assert.Single(await Permits.ListAsync(2, Cancellation)).Key);
        await dossiers.DeleteAsync(key, version: 1, Cancellation);
        const string ListKeys = "SELECT key FROM permit_earlier_term UNION SELECT key FROM permit_merged";
        Assert.Empty(await tables.ListAsync<string>(ListKeys, parameters: null, Cancellation));
    }

    [Fact]
    public async Task Reports_CountManualPermitsButNoSamples()
    {
        var month = new DateOnly(2026, 3, 1);
        var entry = new PermitEntry("", "Kay", BirthDate: null, month, month);
        var reports = Storage.GetService<ReportStore>();
        await EnterAsync(ManualPermits.GetSampleKey(100_001), entry);
        Assert.Empty(await reports.ListDepartmentsAsync(Cancellation));

        await EnterAsync(ManualPermits.GetKey(100_002), entry);

        Assert.Equal(ManualPermits.Group, Assert.Single(await reports.ListDepartmentsAsync(Cancellation)));
        var report = new ReportKey(ManualPermits.Group.Id, month);
        var until = PermitSample.Noon.AddDays(1);
        Assert.Single(await reports.ListDecisionsAsync(report, PermitSample.Noon, until, Cancellation));
        Assert.Empty(await Queries.CountByGroupAndStateAsync(Cancellation));
    }

    private async Task EnterAsync(string key, PermitEntry entry, DateTimeOffset? withdrawnAt = null)
    {
        var record = ManualPermits.Complete(ManualPermits.ToDossier(key, entry), stored: null, PermitSample.Noon);
        var stored = StoredDossier.From(old: null, record, PermitSample.Noon) with
        {
            Version = 1,
            WithdrawnAt = withdrawnAt,
        };
        await Storage.GetService<DossierStore>().WriteAsync(stored, Cancellation);
    }

    private static PermitLookup CreateLookup(int i) =>
        new(PermitSample.Noon.AddMinutes(i), i % 2, i % 3 == 0, $"client {i}");

    private async Task AddAsync(params Permit[] permits)
    {
        foreach (var permit in permits)
        {
            Assert.True(
                await Storage
                    .GetService<DossierStore>()
                    .WriteAsync(PermitSample.CreateMinimalDossier(permit.Key, permit: permit), Cancellation)
            );
        }
    }
}
