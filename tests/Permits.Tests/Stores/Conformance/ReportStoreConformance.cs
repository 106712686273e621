namespace Actors.Permits.Tests.Stores;

public abstract class ReportStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private static readonly DateOnly s_march = new(2026, 3, 1);

    private ReportStore Reports => Storage.GetService<ReportStore>();

    [Fact]
    public async Task DeleteDepartment_KeepsTheReportsOfOthers()
    {
        await Reports.WriteAsync(CreateReport(s_march, PermitSample.ParisDepartment, revision: 1), Cancellation);
        await Reports.WriteAsync(CreateReport(s_march, PermitSample.AinDepartment, revision: 1), Cancellation);

        await Reports.DeleteDepartmentAsync(PermitSample.ParisDepartment.Id, Cancellation);

        var kept = Assert.Single(await Reports.ListAsync(s_march, s_march, Cancellation));
        Assert.Equal(PermitSample.AinDepartment, kept.Report.Group);
    }

    [Fact]
    public async Task Write_NextRevision_ReplacesThePreviousOne()
    {
        var first = CreateReport(s_march, PermitSample.ParisDepartment, revision: 1, "a");
        var second = CreateReport(s_march, PermitSample.ParisDepartment, revision: 2, "b");
        Assert.True(await Reports.WriteAsync(first, Cancellation));
        Storage.Restart();
        Assert.Equal(
            PermitSample.ToJson(first),
            PermitSample.ToJson(await Reports.ReadAsync("75", s_march, Cancellation))
        );

        Assert.False(await Reports.WriteAsync(first, Cancellation));
        Assert.False(await Reports.WriteAsync(second with { Revision = 3 }, Cancellation));
        Assert.True(await Reports.WriteAsync(second, Cancellation));
        Assert.False(
            await Reports.WriteAsync(CreateReport(s_march, PermitSample.AinDepartment, revision: 2), Cancellation)
        );

        Assert.Equal(
            PermitSample.ToJson(second),
            PermitSample.ToJson(await Reports.ReadAsync("75", s_march, Cancellation))
        );
        Assert.Null(await Reports.ReadAsync("01", s_march, Cancellation));
        Assert.Null(await Reports.ReadAsync("75", s_march.AddMonths(1), Cancellation));
    }

    [Fact]
    public async Task Write_SameRevisionConcurrently_OnlyOneSucceeds()
    {
        foreach (var revision in (int[])[1, 2])
        {
            var written = await Task.WhenAll(
                Enumerable
                    .Range(0, 20)
                    .Select(i =>
                        Reports
                            .WriteAsync(
                                CreateReport(s_march, PermitSample.ParisDepartment, revision, $"{i}"),
                                Cancellation
                            )
                            .AsTask()
                    )
            );

            Assert.Single(written, isWritten => isWritten);
            Assert.Equal(
                [$"{Array.IndexOf(written, true)}"],
                (await Reports.ReadAsync("75", s_march, Cancellation))!.Report.Refused.Keys
            );
        }
    }

    [Fact]
    public async Task MarkMailed_AppliesToOneRevision_AndKeepsTheFirstTimestamp()
    {
        await Reports.WriteAsync(CreateReport(s_march, PermitSample.ParisDepartment, revision: 1), Cancellation);

        await Reports.MarkMailedAsync("75", s_march, 1, PermitSample.Noon.AddHours(1), Cancellation);
        await Reports.MarkMailedAsync("75", s_march, 1, PermitSample.Noon.AddHours(2), Cancellation);
        Assert.Equal(PermitSample.Noon.AddHours(1), (await Reports.ReadAsync("75", s_march, Cancellation))!.MailedAt);

        await Reports.WriteAsync(CreateReport(s_march, PermitSample.ParisDepartment, revision: 2), Cancellation);
        await Reports.MarkMailedAsync("75", s_march, 1, PermitSample.Noon.AddHours(3), Cancellation);
        Assert.Null((await Reports.ReadAsync("75", s_march, Cancellation))!.MailedAt);
    }

    [Fact]
    public async Task List_OrdersByMonthThenDepartment()
    {
        foreach (
            var (months, group) in ((int, DossierGroup)[])
                [
                    (1, PermitSample.ParisDepartment),
                    (0, PermitSample.ParisDepartment),
                    (0, PermitSample.AinDepartment),
                    (-1, PermitSample.AinDepartment),
                    (2, PermitSample.AinDepartment),
                ]
        )
        {
            await Reports.WriteAsync(CreateReport(s_march.AddMonths(months), group, revision: 1), Cancellation);
        }

        var listed = await Reports.ListAsync(s_march, s_march.AddMonths(1), Cancellation);

        Assert.Equal(
            [(3, "01"), (3, "75"), (4, "75")],
            listed.Select(report => (report.Report.Month.Month, report.Report.Group.Id))
        );
        var page = await Reports.SearchAsync(s_march, s_march.AddMonths(1), "75", new(Offset: 1), Cancellation);
        Assert.Equal((2, 4), (page.Total, Assert.Single(page.Items).Report.Month.Month));
    }

    private static StoredReport CreateReport(DateOnly month, DossierGroup group, int revision, params string[] keys)
    {
        var none = new ReportCategory([], []);
        var some = new ReportCategory(
            [.. keys],
            [new NationalityCount("Côte d’Ivoire", 2), new NationalityCount("", 1)]
        );
        return new StoredReport(
            new MonthlyReport(group, month, none, none, some, none),
            revision,
            PermitSample.Noon.AddTicks(revision),
            MailedAt: null
        );
    }
}
