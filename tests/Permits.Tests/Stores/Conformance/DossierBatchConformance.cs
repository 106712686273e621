namespace Actors.Permits.Tests.Stores;

/// <summary>Tests that dossiers share their transactions, and that each still succeeds or fails alone.</summary>
public abstract class DossierBatchConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private DossierStore Dossiers => Storage.GetService<DossierStore>();

    private Tables Tables => Storage.GetService<Tables>();

    [Fact]
    public async Task Write_ManyPermitsAtOnce_SharesTransactions()
    {
        var permits = Enumerable.Range(1, 300).Select(CreatePermit).ToList();

        var written = await Task.WhenAll(permits.Select(permit => Dossiers.WriteAsync(permit, Cancellation).AsTask()));

        // Each transaction has its own etag.
        Assert.All(written, Assert.True);
        Assert.InRange(await CountAsync("SELECT count(DISTINCT etag) FROM permit_case"), 1, 100);
        Assert.Equal(300, await CountAsync("SELECT count(*) FROM permit_reminder"));
        Assert.Equal(300, await CountIssuedAsync());
    }

    [Fact]
    public void Transaction_OfAHundredTimesMorePermits_HasTheSameStatements()
    {
        Assert.Equal(GetSql(2), GetSql(200));

        string GetSql(int count)
        {
            var numbers = Enumerable.Range(1, count).ToList();
            return SqlStatement
                .Join([
                    .. CreateTransaction().Write(numbers.Select(number => CreateWrite(CreatePermit(number)))),
                    .. CreateTransaction().Write(numbers.Select(number => CreateWrite(CreateRenewed(number)))),
                    .. CreateTransaction().Delete(numbers.Select(number => CreateDeletion(number, version: 2))),
                ])
                .Sql;
        }
    }

    [Fact]
    public async Task Transaction_OneWriteHasAVersionConflict_StoresAllOfTheOthersAndNothingOfThatOne()
    {
        await SubscribeAsync();
        await WriteTogetherAsync(CreatePermit(1), CreatePermit(2));

        var written = await WriteTogetherAsync(
            CreateRenewed(1),
            CreateRenewed(2) with
            {
                Version = 3,
            },
            CreatePermit(3)
        );

        Assert.Equal([GetKey(1), GetKey(3)], written.Order(StringComparer.Ordinal));
        Assert.Equal(PermitSample.ToJson(CreateRenewed(1)), await ReadJsonAsync(1));
        Assert.Equal(PermitSample.ToJson(CreatePermit(2)), await ReadJsonAsync(2));
        Assert.Equal([GetKey(1)], await ListAsync("SELECT key FROM permit_earlier_term"));
        Assert.Equal(4, await CountAsync("SELECT count(*) FROM history_entry"));
        Assert.Equal(4, await CountAsync("SELECT count(*) FROM webhook_delivery"));
        Assert.Equal(1, await CountAsync($"SELECT count(*) FROM fact WHERE measure = '{PermitMeasures.Renewed}'"));
        Assert.Equal(3, await CountIssuedAsync());
        Assert.Equal(
            [GetKey(1), GetKey(2), GetKey(3)],
            await ListAsync(
                "SELECT r.key FROM permit_reminder r JOIN permit p ON p.key = r.key AND p.ends = r.ends ORDER BY 1"
            )
        );
        Assert.Equal(3, await CountAsync("SELECT count(*) FROM permit_reminder"));
    }

    [Fact]
    public async Task Transaction_OneDeletionHasAVersionConflict_KeepsThatPermitWhole()
    {
        await WriteTogetherAsync(CreatePermit(1), CreatePermit(2), CreatePermit(3));
        await SubscribeAsync();
        DossierDeletion[] deletions =
        [
            CreateDeletion(1, version: 1),
            CreateDeletion(2, version: 2),
            CreateDeletion(3, version: 1),
        ];

        var deleted = await Tables.WriteAsync<string>(CreateTransaction().Delete(deletions), Cancellation);

        Assert.Equal([GetKey(1), GetKey(3)], deleted.Order(StringComparer.Ordinal));
        Assert.Equal(PermitSample.ToJson(CreatePermit(2)), await ReadJsonAsync(2));
        Assert.Equal([GetKey(2)], await ListAsync("SELECT key FROM permit_reminder"));
        Assert.Equal([PermitHistory.GetRecord(GetKey(2))], await ListAsync("SELECT record FROM history_entry"));
        Assert.Equal(2, await CountAsync("SELECT count(*) FROM webhook_delivery"));
        Assert.Equal(1, await CountIssuedAsync());
    }

    [Fact]
    public async Task Write_TheDatabaseRefusesOneOfMany_StoresTheOthers()
    {
        var permits = Enumerable.Range(1, 50).Select(CreatePermit).ToList();
        var alert = PermitSample.CreateAlert(GetKey(25));
        permits[24] = permits[24] with { Alerts = [alert, alert] };

        var writes = permits.ConvertAll(permit => Dossiers.WriteAsync(permit, Cancellation).AsTask());

        await Assert.ThrowsAsync<RowRefusedException>(() => Task.WhenAll(writes));
        Assert.Equal(24, writes.IndexOf(Assert.Single(writes, write => write.IsFaulted)));
        Assert.Null(await Dossiers.ReadAsync(GetKey(25), Cancellation));
        Assert.Equal(49, await CountIssuedAsync());
    }

    [Fact]
    public async Task ReadParts_OneRecordIsDamaged_FailsOnlyThatOne()
    {
        await WriteTogetherAsync(CreatePermit(1), CreatePermit(2));
        await Tables.WriteAsync(
            "UPDATE permit_case SET record = @record WHERE key = @key",
            new { record = "{"u8.ToArray(), key = GetKey(1) },
            Cancellation
        );

        var parts = await Dossiers.ReadPartsAsync([GetKey(1), GetKey(3), GetKey(2)], Cancellation);

        Assert.ThrowsAny<JsonException>(() => parts[0].Decode());
        Assert.Null(parts[1].Decode());
        Assert.Equal(GetKey(2), parts[2].Decode()?.Record.Key);
    }

    private static string GetKey(int number) => ManualPermits.GetKey(ManualPermits.MinNumber + number);

    private static StoredDossier CreatePermit(int number)
    {
        var entry = new PermitEntry("Ada", "Veld", new(1990, 1, 1), new(2027, 1, 1), new(2027, 12, 31))
        {
            Email = "ada@example.org",
        };
        var record = ManualPermits.Complete(
            ManualPermits.ToDossier(GetKey(number), entry),
            stored: null,
            PermitSample.Noon
        );
        return StoredDossier.From(old: null, record, PermitSample.Noon) with { Version = 1 };
    }

    private static StoredDossier CreateRenewed(int number)
    {
        var old = CreatePermit(number);
        var terms = old.Record.ListTerms().Add(new PermitTerm(new(2028, 1, 1), new(2028, 12, 31)));
        return StoredDossier.From(old, old.Record.WithTerms(terms), PermitSample.Noon) with { Version = 2 };
    }

    private static DossierDeletion CreateDeletion(int number, long version) =>
        new(
            GetKey(number),
            version,
            PermitWebhookEvents.FromRemoval(CreatePermit(number), new(DossierRemovalKind.Deleted, PermitSample.Noon))
        );

    private DossierWrite CreateWrite(StoredDossier stored) =>
        new(stored)
        {
            Facts = new DossierFacts(Storage.GetService<Totals>()).List(stored),
            History = [HistoryEntry.Create(PermitChangeKinds.Corrected, PermitSample.Noon)],
            Events = PermitWebhookEvents.Create(
                PermitWebhookEvents.Changed,
                stored.Record,
                Actor.Product,
                PermitSample.Noon
            ),
            IsTransfer = false,
        };

    private DossierTransaction CreateTransaction() => new(Tables, Storage.GetService<Totals>());

    private async Task<ImmutableArray<string>> WriteTogetherAsync(params StoredDossier[] permits) =>
        await Tables.WriteAsync<string>(CreateTransaction().Write(permits.Select(CreateWrite)), Cancellation);

    private async Task SubscribeAsync() =>
        await Tables.WriteAsync(
            """
            INSERT INTO webhook (id, name, url, events, email, site, secret)
            VALUES ('office', 'Office', 'https://example.org', 'permit.changed permit.deleted', '', '', '')
            """,
            parameters: null,
            Cancellation
        );

    private async Task<string> ReadJsonAsync(int number) =>
        PermitSample.ToJson(await Dossiers.ReadAsync(GetKey(number), Cancellation));

    private async Task<List<string>> ListAsync(string sql) =>
        [.. await Tables.ListAsync<string>(sql, parameters: null, Cancellation)];

    private ValueTask<int> CountAsync(string sql) => Tables.FindAsync<int>(sql, parameters: null, Cancellation);

    private ValueTask<int> CountIssuedAsync() =>
        CountAsync(
            $"""
            SELECT CAST(sum(amount) AS integer) FROM total
            WHERE measure = '{PermitMeasures.Issued}' AND dimension = '{ManualPermits.Group.Id}'
            """
        );
}
