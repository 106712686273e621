namespace Actors.Tallying.Tests.Stores;

public abstract partial class AttendanceConformance<THarness>
{
    [Fact]
    public async Task List_BySurname_UsesTheStoredSurnameOrElseTheLastWord()
    {
        await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Ada Lovelace"));
        await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Zoé Álvarez"));
        await SaveCertificateAsync(Guid.NewGuid(), new("first_name", "Gabriel"), new("last_name", "García Márquez"));

        Assert.Equal(
            ["Zoé Álvarez expected", "Gabriel García Márquez expected", "Ada Lovelace expected"],
            await ListAttendeesAsync(new(Sort: AttendanceStore.SurnameSort))
        );
    }

    [Theory]
    [InlineData("name", "Cy expected", "Bo inside")]
    [InlineData("status", "Al expected", "Cy expected")]
    [InlineData("firstEntry", "Al expected", "Cy expected")]
    public async Task List_DescendingWithAnOffset_ReturnsThatPageInOrder(string sort, string second, string third)
    {
        await Scans.EnterAsync(await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Bo")));
        foreach (var name in (string[])["Di", "Al", "Cy"])
        {
            await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", name));
        }

        Assert.Equal([second, third], await ListAttendeesAsync(new(Sort: sort, Descending: true, Offset: 1, Limit: 2)));
    }

    [Theory]
    [InlineData("ADA@example.org", 1)]
    [InlineData("417", 1)]
    [InlineData("ada@example", 0)]
    public async Task FindByEmailOrReference_AnyText_MatchesOnlyWholeValues(string text, int count)
    {
        ImmutableArray<TextPair> metadata = [new("email", "ada@example.org"), new("reference", "00417")];
        await Storage
            .GetService<CertificateStore>()
            .SaveAsync(new(Guid.NewGuid(), "expo", [], metadata, null, null, 1, Revoked: false, "AC1:"), "ABCD1234");
        await UpdateIndexAsync(Index);

        Assert.Equal(
            count,
            (await Store.FindByEmailOrReferenceAsync("expo", text, DateTimeOffset.UnixEpoch, 10, Cancellation)).Length
        );
    }

    [Fact]
    public async Task HasMoreThan_AroundTheNumberOfAttendees_CountsOnlyThisCampaign()
    {
        await SaveCertificatesAsync(3);
        await UpdateIndexAsync(Index);

        Assert.True(await Store.HasMoreThanAsync("expo", 2, Cancellation));
        Assert.False(await Store.HasMoreThanAsync("expo", 3, Cancellation));
        Assert.False(await Store.HasMoreThanAsync("other", 0, Cancellation));
    }

    [Fact]
    public async Task CountByStatus_WithAndWithoutAZone_AgreesWithTheLists()
    {
        var attendees = await SaveCertificatesAsync(4);
        await Scans.EnterAsync(attendees[0]);
        await Scans.EnterAsync(attendees[1]);
        await Scans.ExitAsync(attendees[1]);
        var blocked = new CertificateInfo(Guid.NewGuid(), "expo", [], [], null, null, 1, Revoked: false, "AC1:");
        await Storage.GetService<CertificateStore>().SaveAsync(blocked with { Blocked = true }, "ABCD1234");
        await UpdateIndexAsync(Index);

        foreach (var filter in new[] { Everybody, Everybody with { ZoneId = Zone.MainId } })
        {
            var counts = await Store.CountByStatusAsync("expo", filter, Cancellation);
            var left = filter with { Status = AttendeeStatuses.Left };
            var list = await Store.ListAsync("expo", new(), left, certificate: null, Cancellation);

            Assert.Equal(new(Total: 5, Came: 2, Inside: 1, CheckedOut: 1, Expected: 2, Blocked: 1, Revoked: 0), counts);
            Assert.Equal(list.Total, counts.CheckedOut);
        }
    }

    [Fact]
    public async Task AddDetails_AfterAFailedEmail_ReportsItUntilTheAddressChanges()
    {
        var certificates = Storage.GetService<CertificateStore>();
        var id = Guid.NewGuid();
        TextPair[] metadata = [new("email", "at home"), new("company", "Civic Lab")];
        await certificates.SaveAsync(
            new(id, "expo", [new("name", "Ada")], [.. metadata], null, null, 1, Revoked: false, "AC1:"),
            "ABCD1234"
        );
        var holders = await Storage.GetService<TicketStore>().ListAsync("expo", since: null, Cancellation);
        await Storage.GetService<TicketMailStore>().RequestEmailsAsync("expo", holders, [], Cancellation);
        await UpdateIndexAsync(Index);

        var page = await Store.ListAsync("expo", new(), Everybody, certificate: null, Cancellation);
        var item = Assert.Single((await Store.AddDetailsAsync(page, Cancellation)).Items);
        Assert.Equal("Civic Lab", item.Company);
        Assert.True(item.IsEmailUndelivered);

        var stored = (await certificates.FindAsync(id)).Content!;
        var corrected = stored with { Metadata = [new("email", "ada@example.org")], Version = 2, Revision = 2 };
        await certificates.SaveAsync(corrected, "ABCD1234");
        Assert.False(await Store.IsEmailUndeliveredAsync(id, Cancellation));
    }
}
