using Actors.Organisations;

namespace Actors.Printing.Tests.Stores;

/// <summary>Tests the requests for refunds, and the refunds in the report.</summary>
public abstract class RefundConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private RefundRequestStore Requests => Storage.GetService<RefundRequestStore>();

    private DateTimeOffset Now => Storage.Clock.GetUtcNow();

    [Fact]
    public async Task Add_Twice_KeepsWhatWasObservedFirst()
    {
        var first = CreateRequest(await AddMemberAsync("ANN")) with
        {
            JobState = PrintState.Stopped,
            JobReason = "paper-jam",
            SeenAt = Now,
            PrinterProblem = "paper-jam",
        };

        await Requests.AddAsync(first, Cancellation);

        Assert.Equal(first, await Requests.AddAsync(first with { PrinterProblem = null }, Cancellation));
        Assert.Equal(
            first,
            Assert.Single((await Requests.SearchAsync(new("ann"), isAnswered: false, Cancellation)).Items)
        );
    }

    [Fact]
    public async Task Add_Concurrently_StaysWithinTheLimit()
    {
        var ann = await AddMemberAsync("ANN");

        await Task.WhenAll(Enumerable.Range(0, 25).Select(_ => Requests.AddAsync(CreateRequest(ann), Cancellation)));

        Assert.Equal(RefundRequestStore.MaxOpenPerMember, await Requests.CountOpenAsync(Cancellation));
    }

    [Fact]
    public async Task Add_AfterOtherGuestsHaveAskedForADaysSheets_StillTakesAGuestsRequest()
    {
        for (var count = 0; count < 200; count++)
        {
            await Requests.AddAsync(CreateRequest(GuestAccount.Id), Cancellation);
        }

        Assert.NotNull(await Requests.AddAsync(CreateRequest(GuestAccount.Id), Cancellation));
    }

    [Fact]
    public async Task Prints_WithARequestForARefund_ShowItsStatus()
    {
        var ledger = Storage.GetService<PrintLedger>();
        var print = await ledger.AddPrintedAsync(await AddMemberAsync("ANN"), "hall", Now, sheets: 2);
        await Requests.AddAsync(CreateRequest(print.Member!.Value) with { Id = print.Id }, Cancellation);
        await AssertListedAsync(RefundStatus.Requested);

        await Requests.AnswerAsync(print.Id, RefundStatus.Declined, Cancellation);
        await AssertListedAsync(RefundStatus.Declined);

        await ledger.RefundAsync(print.Id, Cancellation);
        await AssertListedAsync(RefundStatus.Granted);
        Assert.Equal(
            2,
            Assert.Single((await Requests.SearchAsync(new(), isAnswered: true, Cancellation)).Items).Charged
        );

        async Task AssertListedAsync(RefundStatus status)
        {
            var records = Storage.GetService<PrintRecords>();
            var ofMember = await records.ListOfMemberAsync(print.Member.Value, new(), Cancellation);
            Assert.Equal(status, Assert.Single(ofMember.Items).Refund);
            Assert.Equal(ofMember.Items, await records.ListOfFilesAsync([print.File], Cancellation));
        }
    }

    [Fact]
    public async Task Request_IsExported_AndEndsWithAnErasureOrTheHistory()
    {
        var data = Storage.GetService<MemberDataStore>();
        var ann = await AddMemberAsync("ANN");
        await Requests.AddAsync(CreateRequest(ann), Cancellation);
        await Requests.AddAsync(CreateRequest(await AddMemberAsync("BOB")), Cancellation);
        var exporter = new MemberExporter(
            data,
            Storage.GetService<JobReleaseStore>(),
            OrganisationProvider.Fixed(new())
        );
        var sections = await exporter.ExportAsync(ann, identity: null, [], Cancellation);
        Assert.Single(sections.Single(section => section.Name == "refundRequests").Items);

        await Storage.GetService<MemberDirectory>().DeleteAsync(ann, Cancellation);
        await data.EraseAsync([ann], Cancellation);
        Assert.Null(await Requests.AddAsync(CreateRequest(ann), Cancellation));
        await Requests.DeleteOldAsync(Now, Cancellation);
        Assert.Equal(1, await Requests.CountOpenAsync(Cancellation));

        await Requests.DeleteOldAsync(Now.AddSeconds(1), Cancellation);
        Assert.Equal(0, await Requests.CountOpenAsync(Cancellation));
    }

    [Fact]
    public async Task TotalsByMonth_FollowLocalMonthsAndThePeriod_AndPutARefundInTheMonthOfItsPrint()
    {
        var log = Storage.GetService<PrintLog>();
        var april = new DateTimeOffset(2024, 4, 1, 0, 0, 0, TimeSpan.FromHours(2));
        var refunded = await AddPrintAsync("hall", april.AddSeconds(-1), sheets: 1);
        await AddPrintAsync("hall", april.AddDays(-2), sheets: 2);
        await AddPrintAsync("hall", april, sheets: 4);
        await AddPrintAsync("library", april.AddDays(1), sheets: 8);
        await AddPrintAsync("hall", april.AddDays(-20), sheets: 16);
        await AddPrintAsync("hall", april.AddDays(9), sheets: 32);
        await Storage.GetService<PrintLedger>().RefundAsync(refunded, Cancellation);

        var totals = await log.GetTotalsByMonthAsync(
            PrintMeasures.ByTerminal,
            new(new(2024, 3, 15), new(2024, 4, 9)),
            Cancellation
        );

        Assert.Equal([new("hall", 2, 3, Refunded: 1)], totals[new(2024, 3, 1)]);
        Assert.Equal([new("hall", 1, 4), new("library", 1, 8)], totals[new(2024, 4, 1)]);

        async Task<Guid> AddPrintAsync(string terminal, DateTimeOffset at, int sheets) =>
            (await Storage.GetService<PrintLedger>().AddPrintedAsync(member: 7, terminal, at, sheets)).Id;
    }

    private async Task<long> AddMemberAsync(string surname) =>
        (await Storage.GetService<MemberDirectory>().AddAsync(new(surname, surname, null), Cancellation))!.Value;

    private RefundRequest CreateRequest(long member) =>
        new(
            Guid.NewGuid(),
            Guid.NewGuid(),
            member,
            "hall",
            Sheets: 3,
            Now,
            Now,
            JobState: null,
            JobReason: null,
            IsConnected: false,
            SeenAt: null,
            PrinterProblem: null
        );
}
