namespace Actors.Tallying.Tests.Stores;

public abstract partial class AttendanceConformance<THarness>
{
    [Fact]
    public async Task HolderEmail_SavedAndThenErased_FollowsTheTicket()
    {
        var id = await SaveCertificateAsync(Guid.NewGuid(), new("name", "Ann"), new("E-Mail", " Ann@example.org"));
        var certificates = Storage.GetService<CertificateStore>();
        var found = await Storage
            .GetService<HolderStore>()
            .ListByRecipientAsync("expo", "ann@example.org", Cancellation);
        Assert.Equal([Assert.Single(found).Recipient], await ListHolderEmailsAsync());

        var erased = (await certificates.FindAsync(id)).Content!.WithoutPersonalData();
        await certificates.SaveAsync(erased with { Version = 2, Revision = 2 }, "ABCD1234");

        Assert.Empty(await ListHolderEmailsAsync());
    }

    [Fact]
    public async Task Upgrade_RowsOfTheLastRelease_GetTheirHoldersDespiteACorruptRow()
    {
        var corrupt = await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Bo Kern"));
        var ann = await SaveCertificateAsync(
            Guid.NewGuid(),
            new("given_name", "Ann"),
            new("family_name", "Lee"),
            new("Courriel", "ann@example.org")
        );
        await UpdateIndexAsync(Index);
        var indexed = await ListTextsAsync();
        await Storage
            .GetService<Tables>()
            .WriteAsync(
                """
                UPDATE tally_certificate SET holder_email = NULL;
                UPDATE tally_certificate SET data = '[1]' WHERE certificate = @corrupt;
                UPDATE tally_attendee
                SET name = 'Ann', email = NULL, name_key = 'ANN', surname_key = 'ANN', search_key = 'ANN'
                WHERE certificate = @ann;
                DELETE FROM schemaversions WHERE scriptname = 'tables/tallying-013-holders'
                """,
                new { corrupt, ann },
                Cancellation
            );

        Storage.Restart();

        Assert.Equal(["Ann Lee", "Bo Kern"], indexed.Select(texts => texts.Name));
        Assert.Equal(indexed, await ListTextsAsync());
        Assert.Equal(["ann@example.org"], await ListHolderEmailsAsync());
    }

    private Task<List<AttendeeTexts>> ListTextsAsync() =>
        QueryRowsAsync<AttendeeTexts>(
            "SELECT certificate, name, email, name_key, surname_key, search_key FROM tally_attendee ORDER BY name_key"
        );

    private Task<List<string>> ListHolderEmailsAsync() =>
        QueryRowsAsync<string>("SELECT holder_email FROM tally_certificate WHERE holder_email IS NOT NULL");

    private async Task<List<T>> QueryRowsAsync<T>(string sql) =>
        [.. await Storage.GetService<Tables>().ListAsync<T>(sql, parameters: null, Cancellation)];
}
